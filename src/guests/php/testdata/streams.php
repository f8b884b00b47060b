<?php
$memory = fopen('php://memory', 'w+');
$other = fopen('php://temp', 'w+');
fwrite($memory, "one\ntwo\nthree\n");
fwrite($other, 'other');
rewind($memory);
echo fgets($memory), ftell($memory), "\n";
fwrite($memory, 'TWO');
fseek($memory, -6, SEEK_END);
echo fread($memory, 2), "\n";
rewind($memory);
var_dump(fpassthru($memory));

$path = tempnam(sys_get_temp_dir(), 'lock');
function count_up($path) {
    $file = fopen($path, 'c+');
    flock($file, LOCK_EX);
    $count = (int) stream_get_contents($file) + 1;
    ftruncate($file, 0);
    rewind($file);
    fwrite($file, "$count\n");
}
count_up($path);
count_up($path);
file_put_contents($path, "end\n", FILE_APPEND | LOCK_EX);
readfile($path);
[$first, $second] = [fopen($path, 'r'), fopen($path, 'r')];
var_dump(flock($first, LOCK_EX), flock($second, LOCK_SH | LOCK_NB));
var_dump(fclose($first), flock($second, LOCK_SH | LOCK_NB));
unlink($path);

ob_start();
$output = fopen('php://output', 'w');
fwrite($output, "collected\n");
fclose($output);
file_put_contents('php://stdout', "direct\n");
echo strtoupper(ob_get_clean());
