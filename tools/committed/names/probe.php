<?php
// Prints the functions, classes and constants of the running PHP by extension, and each class's members, as JSON.
$owners = [];
foreach (get_loaded_extensions() as $title) {
    $extension = new ReflectionExtension($title);
    // Newer versions moved these out of the core, and can't be built without them.
    $owner = preg_replace(['/^(random|uri)$/', '/^zend /'], ['standard', ''], strtolower($title));
    $names = array_keys($extension->getConstants());
    foreach (array_keys($extension->getFunctions()) as $name) $names[] = strtolower($name) . '()';
    foreach ($extension->getClasses() as $name => $class) {
        $names[] = strtolower($name);
        $members = array_keys($class->getConstants());
        foreach ($class->getMethods(ReflectionMethod::IS_PUBLIC) as $method)
            if (strpos($method->name, '__') !== 0) $members[] = strtolower($method->name) . '()';
        $owners[strtolower($name) . '::'] = $members;
    }
    $owners[$owner] = array_merge($owners[$owner] ?? [], $names);
}
echo json_encode($owners);
