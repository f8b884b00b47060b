<?php
// Integers above 2^53.
error_reporting(E_ALL & ~E_DEPRECATED);
function show(...$all) { echo implode(' ', array_map(fn($x) => var_export($x, true), $all)), "\n"; }
function twice(int $n): int { return $n * 2; }
$id = 1234567890123456789;
show($id % 10, $id + 1, $id - 1234567890123456788, -$id, $id / 3, $id / 2, intdiv($id, 10), abs(-$id), twice($id), twice("$id"));
show(PHP_INT_MAX, PHP_INT_MAX - 1, PHP_INT_MAX + 1, PHP_INT_MIN, PHP_INT_MIN - 1, -PHP_INT_MIN, PHP_INT_MAX * 2, PHP_INT_MIN % -1);
show(9007199254740992 + 1, 3037000499 * 3037000499, 2 ** 62 + 1, 3 ** 39, 2 ** 63, (-2) ** 63, (-1) ** PHP_INT_MAX, 2 ** -1);
show(9223372036854775808, 0x7fffffffffffffff, 0xffffffffffffffff, 0777777777777777777777, 1e15, 1e14, 0 * -1 * 1.5);
show(1 << 62 | 1, 1 << 63, 1 << 64, -1 >> 70, $id >> 3, $id & 0xff, $id ^ -1, ~$id, ~0xffffffff, 5.9 % 2.1);
show($id == $id - 1, $id > $id - 1, $id <=> $id + 1, $id === 1234567890123456789, $id == "1234567890123456788", $id == (float) $id);
show("$id" == "1234567890123456788", "9223372036854775807" == "9223372036854775808", max($id, $id + 1), (bool) $id, empty($id));
show((int) "$id", "$id" + 1, intval("$id and"), (int) "99999999999999999999", (int) 1e18, (int) 1e19, (float) $id, (string) $id);
show(is_int($id), is_numeric($id), gettype($id), filter_var("$id", FILTER_VALIDATE_INT), filter_var("{$id}0", FILTER_VALIDATE_INT));
show(dechex($id), dechex(-1), hexdec('112210f47de98115'), hexdec('ffffffffffffffff'), bindec(decbin($id)), base_convert("$id", 10, 36));
show(intval('7fffffffffffffff', 16), intval('-0x1Ag', 16), intval('ffffffffffffffffff', 16), intval('0x1A', 0));
show(sprintf('%d %u %x %o %b %s %025d %.0f', $id, -1, $id, $id, $id, $id, $id, $id), round($id), number_format(2.0 ** 60));
$n = 9007199254740991; $n++; $n++; $m = PHP_INT_MAX; $m++; $k = $id; $k--; $k += 2; $k %= 1000;
show($n, $m, $k, array_sum([$id, 1]), array_product([3037000499, 3037000499]), array_product([1.5, 3]), ...range($id, $id + 2));
$hash = 1; for ($i = 0; $i < 50; $i++) $hash = ($hash * 1103515245 + 12345) % 2147483648;
$map = [$id => 'a', "1234567890123456788" => 'b']; $map[] = 'c'; $list = [$id + 1, $id, 5]; sort($list);
show($hash, $map["$id"], "$map[1234567890123456789]", in_array($id - 1, $list), ...array_keys($map), ...$list, ...array_keys(array_merge($map)));
var_dump($id, $map, PHP_INT_MAX + 1, random_int($id, $id), is_int(random_int(PHP_INT_MIN, PHP_INT_MAX)));
echo json_encode([$id, $map, 1e25]), json_encode(["$id"], JSON_NUMERIC_CHECK), serialize($id), "\n";
show(unserialize(serialize($id)), ...array_values(json_decode("{\"2\":$id,\"1\":{$id}0,\"c\":1.0,\"d\":\"1\\\"2\"}", true)));
show(json_decode("{$id}0", false, 512, JSON_BIGINT_AS_STRING));
foreach ([fn() => intdiv(PHP_INT_MIN, -1), fn() => $id % 0, fn() => $id / 0, fn() => 1 << -1] as $f)
    try { $f(); } catch (ArithmeticError $e) { echo get_class($e), ': ', $e->getMessage(), "\n"; }
