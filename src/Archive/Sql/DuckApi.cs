using System.Runtime.InteropServices;

namespace Massif.Archive.Sql;

/// <summary>The C API of DuckDB for table functions. Those of DuckDB.NET take one managed object per row.</summary>
internal static unsafe partial class DuckApi
{
    [LibraryImport("duckdb", EntryPoint = "duckdb_create_table_function")]
    public static partial nint CreateFunction();

    [LibraryImport("duckdb", EntryPoint = "duckdb_destroy_table_function")]
    public static partial void DestroyFunction(nint* function);

    [LibraryImport("duckdb", EntryPoint = "duckdb_table_function_set_name", StringMarshalling = StringMarshalling.Utf8)]
    public static partial void SetName(nint function, string name);

    [LibraryImport("duckdb", EntryPoint = "duckdb_table_function_set_bind")]
    public static partial void SetBind(nint function, delegate* unmanaged<nint, void> bind);

    [LibraryImport("duckdb", EntryPoint = "duckdb_table_function_set_init")]
    public static partial void SetInit(nint function, delegate* unmanaged<nint, void> init);

    [LibraryImport("duckdb", EntryPoint = "duckdb_table_function_set_function")]
    public static partial void SetFunction(nint function, delegate* unmanaged<nint, nint, void> fetch);

    [LibraryImport("duckdb", EntryPoint = "duckdb_table_function_supports_projection_pushdown")]
    public static partial void SupportProjection(nint function, byte isSupported);

    [LibraryImport("duckdb", EntryPoint = "duckdb_register_table_function")]
    public static partial int Register(SafeHandle connection, nint function);

    [LibraryImport("duckdb", EntryPoint = "duckdb_bind_add_result_column", StringMarshalling = StringMarshalling.Utf8)]
    public static partial void AddColumn(nint info, string name, SafeHandle type);

    [LibraryImport("duckdb", EntryPoint = "duckdb_bind_set_cardinality")]
    public static partial void SetCardinality(nint info, long rows, byte isExact);

    [LibraryImport("duckdb", EntryPoint = "duckdb_init_get_column_count")]
    public static partial long GetColumnCount(nint info);

    [LibraryImport("duckdb", EntryPoint = "duckdb_init_get_column_index")]
    public static partial long GetColumnIndex(nint info, long column);

    [LibraryImport("duckdb", EntryPoint = "duckdb_init_set_init_data")]
    public static partial void SetInitData(nint info, nint data, nint destroy);

    [LibraryImport("duckdb", EntryPoint = "duckdb_function_get_init_data")]
    public static partial nint GetInitData(nint info);

    [LibraryImport("duckdb", EntryPoint = "duckdb_function_set_error", StringMarshalling = StringMarshalling.Utf8)]
    public static partial void SetError(nint info, string message);

    [LibraryImport("duckdb", EntryPoint = "duckdb_data_chunk_get_vector")]
    public static partial nint GetVector(nint chunk, long column);

    [LibraryImport("duckdb", EntryPoint = "duckdb_data_chunk_set_size")]
    public static partial void SetSize(nint chunk, long rows);
}
