# The attributes that the real classes have and ours have not, so that an error tells a program's own slip from what is not simulated.
ABSENT = {
    'Engine': '''
        clear_compiled_cache dispatch get_execution_options logging_name update_execution_options''',
    'Connection': '''
        begin_twophase commit_prepared default_isolation_level detach dispatch get_execution_options get_nested_transaction recover_twophase
        rollback_prepared schema_for_object should_close_with_result''',
    'Transaction': '''
        is_valid''',
    'Pool': '''
        dispatch echo logger logging_name recreate''',
    'URL': '''
        count difference_update_query get_dialect index normalized_query translate_connect_args update_query_pairs update_query_string''',
    'CursorResult': '''
        connection context cursor cursor_strategy dialect freeze lastrow_has_defaults memoized_attribute memoized_instancemethod merge postfetch_cols
        prefetch_cols returned_defaults returned_defaults_rows splice_horizontally splice_vertically supports_sane_multi_rowcount
        supports_sane_rowcount''',
    'Inspector': '''
        clear_cache get_check_constraints get_materialized_view_names get_multi_check_constraints get_multi_columns get_multi_foreign_keys
        get_multi_indexes get_multi_pk_constraint get_multi_table_comment get_multi_table_options get_multi_unique_constraints get_sequence_names
        get_sorted_table_and_fkc_names get_table_comment get_table_options get_temp_table_names get_temp_view_names get_unique_constraints
        get_view_definition has_index has_schema has_sequence info_cache reflect_table sort_tables_on_foreign_key_dependency''',
    'MetaData': '''
        create_drop_stringify_dialect dispatch''',
    'Table': '''
        add_is_dependent_on allows_lambda argument_for compare create_drop_stringify_dialect dialect_kwargs dialect_options dispatch entity_namespace
        exported_columns get_children get_dialect_option implicit_returning inherit_cache is_clause_element is_derived_from is_dml is_selectable
        lateral memoized_attribute memoized_instancemethod named_with_column params replace_selectable selectable stringify_dialect supports_execution
        table_valued tablesample to_metadata tometadata unique_params uses_inspection''',
    'Column': '''
        append_foreign_key argument_for computed constraints copy create_drop_stringify_dialect dialect_kwargs dialect_options dispatch
        get_dialect_option identity kwargs references system''',
    'ForeignKey': '''
        argument_for comment copy create_drop_stringify_dialect deferrable dialect_kwargs dialect_options dispatch get_dialect_option get_referent
        info initially kwargs link_to_name match use_alter''',
    'Constraint': '''
        argument_for c columns_autoinc_first comment contains_column copy create_drop_stringify_dialect ddl_if deferrable dialect_kwargs
        dialect_options dispatch get_dialect_option info initially kwargs parent''',
    'Select': '''
        add_cte allows_lambda argument_for c column column_descriptions columns columns_clause_froms compare corresponding_column description
        dialect_kwargs dialect_options entity_namespace except_all exported_columns fetch froms get_children get_dialect_option get_execution_options
        get_label_style inherit_cache inner_columns intersect_all is_clause_element is_delete is_derived_from is_dml is_from_statement is_insert
        is_select is_selectable is_text is_update kwargs lateral memoized_attribute memoized_instancemethod name_cte_columns prefix_with
        reduce_columns replace_selectable select selectable set_label_style stringify_dialect suffix_with supports_execution unique_params
        uses_inspection with_hint with_statement_hint''',
    'Insert': '''
        add_cte allows_lambda argument_for compare corresponding_column cte description dialect_kwargs dialect_options entity_description
        entity_namespace exported_columns get_children get_dialect_option get_execution_options include_insert_from_select_defaults inherit_cache
        inline is_clause_element is_delete is_derived_from is_dml is_from_statement is_insert is_select is_selectable is_text is_update kwargs
        memoized_attribute memoized_instancemethod name_cte_columns named_with_column options params return_defaults returning_column_descriptions
        select selectable stringify_dialect supports_execution unique_params uses_inspection with_dialect_options with_hint''',
    'Update': '''
        add_cte allows_lambda argument_for compare corresponding_column cte description dialect_kwargs dialect_options entity_description
        entity_namespace exported_columns get_children get_dialect_option get_execution_options inherit_cache inline is_clause_element is_delete
        is_derived_from is_dml is_from_statement is_insert is_select is_selectable is_text is_update kwargs memoized_attribute memoized_instancemethod
        name_cte_columns named_with_column options ordered_values params prefix_with return_defaults returning_column_descriptions select selectable
        stringify_dialect supports_execution unique_params uses_inspection whereclause with_dialect_options with_hint''',
    'Delete': '''
        add_cte allows_lambda argument_for compare corresponding_column cte description dialect_kwargs dialect_options entity_description
        entity_namespace exported_columns get_children get_dialect_option get_execution_options inherit_cache is_clause_element is_delete
        is_derived_from is_dml is_from_statement is_insert is_select is_selectable is_text is_update kwargs memoized_attribute memoized_instancemethod
        name_cte_columns named_with_column options params prefix_with return_defaults returning_column_descriptions selectable stringify_dialect
        supports_execution unique_params uses_inspection whereclause with_dialect_options with_hint''',
    'TextClause': '''
        allows_lambda comparator compare cte description entity_namespace get_children get_execution_options inherit_cache is_clause_element is_delete
        is_dml is_from_statement is_insert is_select is_selectable is_text is_update label memoized_attribute memoized_instancemethod options params
        stringify_dialect subquery supports_execution unique_params uses_inspection''',
    'Function': '''
        alias as_comparison c clause_expr column_valued columns corresponding_column exported_columns get_execution_options is_delete is_derived_from
        is_from_statement is_insert is_select is_text is_update join lateral named_with_column options outerjoin packagenames replace_selectable
        scalar_table_valued schema selectable table_valued tablesample within_group within_group_type''',
    'ColumnOperators': '''
        all_ allows_lambda anon_key_label anon_label any_ base_columns bitwise_and bitwise_lshift bitwise_not bitwise_or bitwise_rshift bitwise_xor
        comparator compare description entity_namespace get_children group inherit_cache is_clause_element is_comparison is_dml is_selectable
        isnot_distinct_from match memoized_attribute memoized_instancemethod modifiers negate operate params proxy_set regexp_match regexp_replace
        reverse_operate shares_lineage stringify_dialect supports_execution timetuple unique_params uses_inspection''',
    'Subquery': '''
        allows_lambda compare description entity_namespace exported_columns foreign_keys get_children implicit_returning inherit_cache
        is_clause_element is_derived_from is_dml is_selectable lateral memoized_attribute memoized_instancemethod named_with_column original params
        primary_key replace_selectable selectable stringify_dialect supports_execution table_valued tablesample unique_params uses_inspection''',
    'TypeEngine': '''
        Comparator adapt as_generic bind_expression bind_processor coerce_compared_value column_expression comparator_factory compare_values copy
        copy_value dialect_impl evaluates_none get_dbapi_type hashable literal_processor render_bind_cast render_literal_cast result_processor
        should_evaluate_none sort_key_function''',
    'Session': '''
        autobegin bind_mapper bind_table close_all connection_callable dispatch enable_baked_queries enable_relationship_loading
        get_nested_transaction identity_key invalidate prepare twophase''',
    'sessionmaker': '''
        close_all identity_key object_session''',
    'Query': '''
        allows_lambda apply_labels dispatch enable_assertions enable_eagerloads except_all get_children get_execution_options get_label_style
        instances intersect_all is_delete is_dml is_from_statement is_insert is_select is_single_entity is_text is_update lazy_loaded_from
        load_options logger logging_name memoized_attribute memoized_instancemethod merge_result only_return_tuples prefix_with reset_joinpoint
        selectable set_label_style suffix_with supports_execution tuples uses_inspection value values with_hint with_labels with_statement_hint
        with_transformation''',
    'Mapper': '''
        add_properties all_orm_descriptors allow_partial_pks allows_lambda always_refresh batch cascade_iterator class_manager column_prefix
        common_parent composites concrete configured confirm_deleted_rows dispatch entity_namespace exclude_properties extension_type
        get_property_by_column identity_key_from_instance identity_key_from_primary_key identity_key_from_row include_properties inherit_cache
        inherit_condition inherit_foreign_keys is_aliased_class is_attribute is_bundle is_clause_element is_instance is_mapper is_property
        is_selectable is_sibling iterate_to_root legacy_is_orphan logger logging_name mapped_table memoized_attribute memoized_instancemethod
        non_primary passive_deletes passive_updates polymorphic_abstract polymorphic_iterator polymorphic_load polymorphic_map primary_base_mapper
        primary_key_from_instance primary_mapper represents_outer_join select_identity_token synonyms uses_inspection version_id_col
        version_id_generator with_polymorphic with_polymorphic_mappers''',
    'InstanceState': '''
        async_session callables extension_type get_history get_impl identity_key identity_token info insert_order is_aliased_class is_attribute
        is_bundle is_clause_element is_instance is_mapper is_property is_selectable load_options load_path manager obj runid session_id
        unloaded_expirable unmodified unmodified_intersection''',
    'modules': '''
        AdaptedConnection AliasOption AliasedReturnsRows Any AssertionPool AsyncAdaptedQueuePool AttributeEventToken AttributeEvents AttributeState
        BINARY BLANK_SCHEMA BaseDDLElement BaseRow BindTyping BooleanClauseList Bundle CLOB CacheKey CascadeOptions Case Cast ChunkedIteratorResult
        ClassManager ClauseList CollectionAggregate ColumnCollection ColumnExpressionArgument ColumnOperators Compiled Composite CompositeProperty
        CreateEnginePlugin DDLElement DeclarativeBaseNoMeta Dialect EXT_CONTINUE EXT_SKIP EXT_STOP ExceptionContext ExecutableDDLElement
        ExecutionContext Extract FallbackAsyncAdaptedQueuePool False_ FromGrouping FromStatement FrozenResult FunctionElement FunctionFilter
        GenerativeSelect Grouping HasCTE HasPrefixes HasSuffixes IdentityMap InspectionAttr InspectionAttrExtensionType InspectionAttrInfo Inspector
        InstanceEvents InstrumentationEvents IteratorResult KeyFuncDict LABEL_STYLE_DEFAULT LABEL_STYLE_DISAMBIGUATE_ONLY LABEL_STYLE_NONE
        LABEL_STYLE_TABLENAME_PLUS_COL LambdaElement Lateral LoaderCallableStatus LoaderCriteriaOption MappedClassProtocol MappedCollection
        MappedSQLExpression MapperEvents MapperProperty MergedResult NCHAR NO_KEY NO_VALUE NestedTransaction NotExtension NotNullable Null Nullable
        ORMDescriptor ORMExecuteState Operators Over PassiveFlag PoolProxiedConnection PoolResetState PropComparator QueryContext QueryEvents
        QueryPropertyDescriptor ReleaseSavepointClause ResultProxy ReturnsRows RollbackToSavepointClause RootTransaction SQLColumnExpression
        SQLORMExpression SavepointClause ScalarSelect SelectBase SelectLabelStyle Selectable SessionEvents SessionTransactionOrigin
        StatementLambdaElement Synonym SynonymProperty TableClause TableSample TableValuedAlias TextAsFrom TextualSelect Transaction True_ TryCast
        Tuple TupleType TwoPhaseTransaction TypeClause TypeCoerce TypeCompiler UOWTransaction UnaryExpression UpdateBase UserDefinedOption VARBINARY
        Values ValuesBase Visitable WithinGroup add_mapped_attribute attribute_keyed_dict attribute_mapped_collection base bitwise_not
        bulk_persistence clear_mappers close_all_sessions clsregistry column_keyed_dict column_mapped_collection composite connectors contains_alias
        context create_mock_engine create_pool_from_url create_session cte custom_op cyextension dependency descriptor_props dynamic_loader evaluator
        events except_all funcfilter has_inherited_table identity insert_sentinel instrumentation interfaces intersect_all keyfunc_mapping
        lambda_stmt lateral log make_transient_to_detached mapped_as_dataclass mapped_collection mapperlib merge_frozen_result merge_result modifier
        object_mapper orm_insert_sentinel outparam path_registry polymorphic_union properties query_expression quoted_name reconstructor result_tuple
        selectin_polymorphic state_changes strategies sync synonym synonym_for tablesample try_cast undefer_group util values was_deleted
        with_expression with_loader_criteria with_polymorphic within_group writeonly''',
}
