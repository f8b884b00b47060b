<?php
// PDO, mysqli and Redis over the real protocols.
class PDOException extends RuntimeException { public $errorInfo = null; }
class PDO {
    const PARAM_NULL = 0; const PARAM_INT = 1; const PARAM_STR = 2; const PARAM_BOOL = 5;
    const FETCH_LAZY = 1; const FETCH_ASSOC = 2; const FETCH_NUM = 3; const FETCH_BOTH = 4; const FETCH_OBJ = 5; const FETCH_COLUMN = 7; const FETCH_CLASS = 8; const FETCH_KEY_PAIR = 12; const FETCH_UNIQUE = 1048576; const FETCH_GROUP = 65536;
    const ATTR_ERRMODE = 3; const ATTR_DEFAULT_FETCH_MODE = 19; const ATTR_EMULATE_PREPARES = 20; const ATTR_PERSISTENT = 12; const ATTR_TIMEOUT = 2; const ATTR_SERVER_VERSION = 4; const ATTR_DRIVER_NAME = 16; const ATTR_STRINGIFY_FETCHES = 17;
    const ERRMODE_SILENT = 0; const ERRMODE_WARNING = 1; const ERRMODE_EXCEPTION = 2; const MYSQL_ATTR_INIT_COMMAND = 1002; const MYSQL_ATTR_USE_BUFFERED_QUERY = 1000;
    private $driver;
    private $link;
    private $options = [3 => 2, 19 => 4];
    private $isOpen = false;
    public $error = ['00000', null, null];
    public function __construct($dsn, $username = null, $password = null, $options = []) {
        [$this->driver, $rest] = explode(':', $dsn, 2) + [1 => ''];
        foreach ((array) $options as $key => $value) $this->setAttribute($key, $value);
        if (!in_array($this->driver, \drydock\drivers())) throw new PDOException('could not find driver');
        $facts = [];
        foreach (preg_split('/[;\s]+/', $rest) as $part) { $pair = explode('=', $part, 2); $facts[$pair[0]] = $pair[1] ?? ''; }
        foreach ($facts as $key => $value)
            if (!preg_match('/^((host|port|user|password|dbname|)=|charset=utf8|sslmode=(disable|allow|prefer))/i', "$key=$value")) \drydock\ignored("the DSN parameter $key");
        $this->link = \drydock\connect($this->driver, $facts['unix_socket'] ?? $facts['host'] ?? '', (int) ($facts['port'] ?? 0), $username ?? $facts['user'] ?? '', $password ?? $facts['password'] ?? '', $facts['dbname'] ?? '');
        if (is_array($this->link)) {
            $error = new PDOException('SQLSTATE[' . $this->link[0] . '] ' . $this->link[2], $this->link[1]);
            $error->errorInfo = $this->link;
            throw $error;
        }
    }
    public static function getAvailableDrivers() { return \drydock\drivers(); }
    public function run($sql) {
        $found = \drydock\query($this->driver, $this->link, $sql);
        $this->error = isset($found['error']) ? $found['error'] : ['00000', null, null];
        if (!isset($found['error'])) return $found;
        [$state, $code, $text] = $found['error'];
        $kind = ['42S02' => 'Base table or view not found: ', '42000' => 'Syntax error or access violation: ', '23000' => 'Integrity constraint violation: ', '42S22' => 'Column not found: ', '42P01' => 'Undefined table: ', '42601' => 'Syntax error: ', '23505' => 'Unique violation: ', '42703' => 'Undefined column: ', '23502' => 'Not null violation: '][$state] ?? 'General error: ';
        if ($this->options[3] !== 2) return false;
        $error = new PDOException("SQLSTATE[$state]: $kind$code $text", 0);
        $error->errorInfo = $found['error'];
        $error->setState($state);
        throw $error;
    }
    public function query($sql, $mode = null, ...$more) {
        $statement = $this->prepare($sql);
        if ($mode !== null) $statement->setFetchMode($mode, ...$more);
        return $statement->execute() ? $statement : false;
    }
    public function exec($sql) { $found = $this->run($sql); return $found === false ? false : $found['changed']; }
    public function prepare($sql, $options = []) { return new PDOStatement($this, $sql, $this->options[19]); }
    public function quote($text) { return "'" . ($this->driver === 'mysql' ? addslashes($text) : str_replace("'", "''", $text)) . "'"; }
    public function lastInsertId($name = null) {
        if ($this->driver === 'mysql') return $this->run('SELECT LAST_INSERT_ID()')['rows'][0][0];
        return $this->run($name ? 'SELECT currval(' . $this->quote($name) . ')' : 'SELECT lastval()')['rows'][0][0];
    }
    public function beginTransaction() { if ($this->isOpen) throw new PDOException('There is already an active transaction'); $this->run('BEGIN'); return $this->isOpen = true; }
    public function commit() { if (!$this->isOpen) throw new PDOException('There is no active transaction'); $this->run('COMMIT'); $this->isOpen = false; return true; }
    public function rollBack() { if (!$this->isOpen) throw new PDOException('There is no active transaction'); $this->run('ROLLBACK'); $this->isOpen = false; return true; }
    public function inTransaction() { return $this->isOpen; }
    public function setAttribute($name, $value) {
        // Prepared statements and persistent connections give the same results either way.
        $ignored = [2 => 'ATTR_TIMEOUT', 17 => 'ATTR_STRINGIFY_FETCHES', 1002 => 'MYSQL_ATTR_INIT_COMMAND'][$name] ?? $name;
        $works = in_array($name, [3, 12, 19, 20, 1000]) || ($name === 1002 && preg_match('/^SET NAMES .?utf8/i', $value));
        if ($name === 3 && $value === 1) \drydock\ignored('PDO::ERRMODE_WARNING');
        if ($value && !$works) \drydock\ignored("the PDO attribute $ignored");
        $this->options[$name] = $value;
        return true;
    }
    public function getAttribute($name) {
        if ($name === 16) return $this->driver;
        return $name === 4 ? $this->run('SELECT version()')['rows'][0][0] : ($this->options[$name] ?? null);
    }
    public function errorInfo() { return $this->error; }
    public function errorCode() { return $this->error[0]; }
}
class PDOStatement implements IteratorAggregate {
    private $values = []; private $types = [];
    private $rows = [];
    private $columns = [];
    private $changed = 0;
    private $more = [];
    public function __construct(private $pdo, public $queryString, private $mode) {}
    public function bindValue($name, $value, $type = 2) { $this->values[$name] = $type === 1 && $value !== null ? (int) $value : $value; return true; }
    public function bindParam($name, &$value, $type = 2) { $this->values[$name] = &$value; $this->types[$name] = $type; return true; }
    private function filled($values) {
        $at = 0;
        $pdo = $this->pdo;
        return preg_replace_callback('/\'(?:[^\'\\\\]|\\\\.|\'\')*\'|"(?:[^"\\\\]|\\\\.)*"|`[^`]*`|::\w+|\?|:[A-Za-z_]\w*/', function ($m) use (&$at, $values, $pdo) {
            $word = $m[0];
            if ($word !== '?' && ($word[0] !== ':' || $word[1] === ':')) return $word;
            $key = $word === '?' ? (array_key_exists($at, $values) && !array_key_exists($at + 1, $values) || array_key_exists(0, $values) ? $at : $at + 1) : (array_key_exists($word, $values) ? $word : substr($word, 1));
            $at++;
            if (!array_key_exists($key, $values)) throw new PDOException('SQLSTATE[HY093]: Invalid parameter number: number of bound variables does not match number of tokens');
            $value = ($this->types[$key] ?? 2) === 1 && $values[$key] !== null ? (int) $values[$key] : $values[$key];
            return $value === null ? 'NULL' : (is_int($value) || is_float($value) ? (string) $value : (is_bool($value) ? ($value ? 'true' : 'false') : $pdo->quote((string) $value)));
        }, $this->queryString);
    }
    public function execute($params = null) {
        $found = $this->pdo->run($this->filled($params ?? $this->values));
        if ($found === false) return false;
        [$this->rows, $this->columns, $this->changed] = [$found['rows'], $found['columns'], $found['changed']];
        return true;
    }
    public function setFetchMode($mode, ...$more) { $this->mode = $mode; $this->more = $more; return true; }
    private function made($row, $mode, $more) {
        if ($mode === 3) return $row;
        if ($mode === 7) return $row[$more[0] ?? 0];
        $named = [];
        foreach ($this->columns as $i => $name) { $named[$name] = $row[$i]; if ($mode === 4) $named[$i] = $row[$i]; }
        if ($mode === 5) return (object) $named;
        if ($mode !== 8) return $named;
        $class = $more[0] ?? 'stdClass';
        $object = new $class(...($more[1] ?? []));
        foreach ($named as $name => $value) $object->$name = $value;
        return $object;
    }
    public function fetch($mode = null, ...$more) { return $this->rows ? $this->made(array_shift($this->rows), $mode ?? $this->mode, $more ?: $this->more) : false; }
    public function fetchObject($class = 'stdClass', $args = []) { return $this->fetch(8, $class, $args); }
    public function fetchColumn($column = 0) { return $this->rows ? array_shift($this->rows)[$column] : false; }
    public function fetchAll($mode = null, ...$more) {
        $list = [];
        if ($mode === 12) { foreach ($this->rows as $row) $list[$row[0]] = $row[1]; $this->rows = []; return $list; }
        foreach ($this->rows as $row) $list[] = $this->made($row, $mode ?? $this->mode, $more ?: $this->more);
        $this->rows = [];
        return $list;
    }
    public function rowCount() { return $this->changed; }
    public function columnCount() { return count($this->columns); }
    public function closeCursor() { $this->rows = []; return true; }
    public function errorInfo() { return $this->pdo->error; }
    public function getIterator(): Iterator { return new ArrayIterator($this->fetchAll()); }
}

class mysqli_sql_exception extends RuntimeException { protected $sqlstate = '00000'; }
class mysqli {
    public $connect_error = null; public $connect_errno = 0; public $error = ''; public $errno = 0; public $insert_id = 0; public $affected_rows = 0; public $host_info = ''; public $server_info = ''; public $sqlstate = '00000';
    private $link;
    public function __construct($hostname = null, $username = null, $password = null, $database = null, $port = null, $socket = null) {
        if ($hostname !== null) $this->real_connect($hostname, $username, $password, $database, $port);
    }
    public function real_connect($hostname = 'localhost', $username = '', $password = '', $database = '', $port = 0) {
        if (!in_array('mysql', \drydock\drivers(true))) throw new Error('Class "mysqli" not found');
        $this->link = \drydock\connect('mysql', $hostname ?? 'localhost', (int) $port, $username ?? '', $password ?? '', $database ?? '');
        if (!is_array($this->link)) { $this->host_info = "$hostname via TCP/IP"; return true; }
        [$this->connect_errno, $this->connect_error] = [$this->link[1], preg_replace('/^\[\d+\] /', '', $this->link[2])];
        throw new mysqli_sql_exception($this->connect_error, $this->connect_errno);
    }
    public function query($sql, $mode = 0) {
        $found = \drydock\query('mysql', $this->link, $sql);
        if (isset($found['error'])) {
            [$this->sqlstate, $this->errno, $this->error] = $found['error'];
            throw new mysqli_sql_exception($this->error, $this->errno);
        }
        [$this->error, $this->errno, $this->affected_rows] = ['', 0, $found['changed']];
        if (preg_match('/^\s*insert/i', $sql)) $this->insert_id = (int) \drydock\query('mysql', $this->link, 'SELECT LAST_INSERT_ID()')['rows'][0][0];
        return $found['columns'] ? new mysqli_result($found['columns'], $found['rows']) : true;
    }
    public function multi_query($sql) { foreach (array_filter(array_map('trim', explode(';', $sql))) as $each) $this->query($each); return true; }
    public function prepare($sql) { return new mysqli_stmt($this, $sql); }
    public function real_escape_string($text) { return addslashes($text); }
    public function escape_string($text) { return addslashes($text); }
    public function set_charset($charset) { return true; }
    public function select_db($name) { return (bool) $this->query("USE `$name`"); }
    public function begin_transaction() { return $this->query('BEGIN'); }
    public function autocommit($on) { return $this->query('SET autocommit=' . (int) $on); }
    public function commit() { return $this->query('COMMIT'); }
    public function rollback() { return $this->query('ROLLBACK'); }
    public function ping() { return (bool) $this->query('SELECT 1'); }
    public function options(...$args) { \drydock\ignored('mysqli::options()'); return true; }
    public function close() { return true; }
}
class mysqli_result implements IteratorAggregate {
    public $num_rows; public $field_count;
    private $at = 0;
    public function __construct(private $columns, private $rows) { $this->num_rows = count($rows); $this->field_count = count($columns); }
    public function fetch_row() { return $this->rows[$this->at++] ?? null; }
    public function fetch_assoc() { $row = $this->fetch_row(); return $row === null ? null : array_combine($this->columns, $row); }
    public function fetch_array($mode = 3) { $row = $this->fetch_row(); return $row === null ? null : ($mode === 2 ? $row : ($mode === 1 ? array_combine($this->columns, $row) : $row + array_combine($this->columns, $row))); }
    public function fetch_object() { $row = $this->fetch_assoc(); return $row === null ? null : (object) $row; }
    public function fetch_all($mode = 2) { $list = []; while (($row = $this->fetch_array($mode)) !== null) $list[] = $row; return $list; }
    public function fetch_column($column = 0) { $row = $this->fetch_row(); return $row === null ? false : $row[$column]; }
    public function data_seek($row) { $this->at = $row; return true; }
    public function free() {}
    public function close() {}
    public function getIterator(): Iterator { return new ArrayIterator($this->fetch_all(1)); }
}
class mysqli_stmt {
    private $values = []; private $types = ''; private $result = true; private $outs = [];
    public $affected_rows = 0; public $insert_id = 0; public $error = ''; public $errno = 0; public $num_rows = 0;
    public function __construct(private $link, private $sql) {}
    public function bind_param($types, &...$vars) { $this->types = $types; $this->values = $vars; return true; }
    public function execute($params = null) {
        $values = $params ?? $this->values; $at = 0; $types = $this->types;
        $sql = preg_replace_callback("/'(?:[^'\\\\]|\\\\.)*'|\?/", function ($m) use (&$at, $values, $types) {
            if ($m[0] !== '?') return $m[0];
            $value = $values[$at] ?? null; $type = $types[$at++] ?? 's';
            return $value === null ? 'NULL' : ($type === 'i' ? (string) (int) $value : ($type === 'd' ? (string) (float) $value : "'" . addslashes((string) $value) . "'"));
        }, $this->sql);
        $this->result = $this->link->query($sql);
        [$this->affected_rows, $this->insert_id] = [$this->link->affected_rows, $this->link->insert_id];
        if ($this->result !== true) $this->num_rows = $this->result->num_rows;
        return true;
    }
    public function get_result() { return $this->result === true ? false : $this->result; }
    public function store_result() { return true; }
    public function bind_result(&...$vars) { $this->outs = $vars; return true; }
    public function fetch() { $row = $this->result->fetch_row(); if ($row === null) return null; foreach ($row as $i => $value) $this->outs[$i] = $value; return true; }
    public function close() { return true; }
}
class RedisException extends RuntimeException {}
class Redis {
    const OPT_READ_TIMEOUT = 3;
    private $link = null;
    public function __construct($options = null) { if ($options) \drydock\ignored('the argument of new Redis()'); }
    public function setOption(...$args) { \drydock\ignored('Redis::setOption()'); return true; }
    public function connect($host, $port = 6379, $timeout = 0, $persistentId = null, $retryInterval = 0, $readTimeout = 0) {
        if (!extension_loaded('redis')) throw new Error('Class "Redis" not found');
        if ($timeout || $readTimeout) \drydock\ignored('the timeout of Redis::connect()');
        $this->link = \drydock\connect('redis', $host, $port, '', '', '');
        if (is_array($this->link)) throw new RedisException($this->link[2]);
        return true;
    }
    public function pconnect(...$args) { return $this->connect(...$args); }
    public function __call($name, $args) {
        if ($this->link === null) throw new RedisException('Redis server went away');
        $flat = [];
        array_walk_recursive($args, function ($value, $key) use (&$flat) { if (is_string($key)) $flat[] = $key; $flat[] = (string) $value; });
        $found = \drydock\redis($this->link, array_merge([$name], $flat));
        if (is_array($found) && isset($found['error'])) throw new RedisException($found['error']);
        if (in_array(strtolower($name), ['hgetall'])) { $map = []; for ($i = 0; $i + 1 < count($found); $i += 2) $map[$found[$i]] = $found[$i + 1]; return $map; }
        return $found === null ? false : ($found === 'OK' ? true : $found);
    }
    public function ping($message = null) { $this->__call('ping', []); return $message ?? true; }
    public function setex($key, $seconds, $value) { return $this->__call('setex', [$key, $seconds, $value]); }
    public function close() { return true; }
}
