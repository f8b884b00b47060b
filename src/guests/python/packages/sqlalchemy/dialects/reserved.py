# The key words of each database: a name that is one of them has to be quoted.
RESERVED = {
    'default': '''
        all analyse analyze and any array as asc asymmetric authorization between binary both case cast check collate column constraint create cross
        current_date current_role current_time current_timestamp current_user default deferrable desc distinct do else end except false for foreign
        freeze from full grant group having ilike in initially inner intersect into is isnull join leading left like limit localtime localtimestamp
        natural new not notnull null off offset old on only or order outer overlaps placing primary references right select session_user set similar
        some symmetric table then to trailing true union unique user using verbose when where''',
    'sqlite': '''
        add after all alter analyze and as asc attach autoincrement before begin between by cascade case cast check collate column commit conflict
        constraint create cross current_date current_time current_timestamp database default deferrable deferred delete desc detach distinct drop each
        else end escape except exclusive exists explain fail false for foreign from full glob group having if ignore immediate in index indexed
        initially inner insert instead intersect into is isnull join key left like limit match natural not notnull null of offset on or order outer
        plan pragma primary query raise references reindex rename replace restrict right rollback row select set table temp temporary then to
        transaction trigger true union unique update using vacuum values view virtual when where''',
    'postgresql': '''
        all analyse analyze and any array as asc asymmetric authorization between binary both case cast check collate column constraint create cross
        current_catalog current_date current_role current_schema current_time current_timestamp current_user default deferrable desc distinct do else
        end except false fetch for foreign freeze from full grant group having ilike in initially inner intersect into is isnull join leading left
        like limit localtime localtimestamp natural new not notnull null of off offset old on only or order outer over overlaps placing primary
        references returning right select session_user similar some symmetric table then to trailing true union unique user using variadic verbose
        when where window with''',
    'mysql': '''
        accessible add admin all alter analyze and array as asc asensitive before between bigint binary blob both by call cascade case change char
        character check collate column condition constraint continue convert create cross cube cume_dist current_date current_time current_timestamp
        current_user cursor database databases day_hour day_microsecond day_minute day_second dec decimal declare default delayed delete dense_rank
        desc describe deterministic distinct distinctrow div double drop dual each else elseif empty enclosed escaped except exists exit explain false
        fetch first_value float float4 float8 for force foreign from fulltext function general generated get get_master_public_key grant group
        grouping groups having high_priority hour_microsecond hour_minute hour_second if ignore ignore_server_ids in index infile inner inout
        insensitive insert int int1 int2 int3 int4 int8 integer intersect interval into io_after_gtids io_before_gtids is iterate join json_table key
        keys kill lag last_value lateral lead leading leave left like limit linear lines load localtime localtimestamp lock long longblob longtext
        loop low_priority master_bind master_heartbeat_period master_ssl_verify_server_cert match maxvalue mediumblob mediumint mediumtext member
        middleint minute_microsecond minute_second mod modifies natural no_write_to_binlog not nth_value ntile null numeric of on optimize
        optimizer_costs option optionally or order out outer outfile over parallel parse_gcol_expr partition percent_rank persist persist_only
        precision primary procedure purge qualify range rank read read_write reads real recursive references regexp release rename repeat replace
        require resignal restrict return revoke right rlike role row row_number rows schema schemas second_microsecond select sensitive separator set
        show signal slow smallint spatial specific sql sql_after_gtids sql_before_gtids sql_big_result sql_calc_found_rows sql_small_result
        sqlexception sqlstate sqlwarning ssl starting stored straight_join system table terminated then tinyblob tinyint tinytext to trailing trigger
        true undo union unique unlock unsigned update usage use using utc_date utc_time utc_timestamp values varbinary varchar varcharacter varying
        virtual when where while window with write xor year_month zerofill''',
}
