using System.Runtime.InteropServices;
using DuckDB.NET.Data;
using DuckDB.NET.Native;

namespace Massif.Archive.Sql;

/// <summary>The table function through which DuckDB fetches rows from the core, one chunk at a time.</summary>
/// <remarks>The database has one thread, so the callbacks run on the thread that executes the statement.</remarks>
internal sealed unsafe class ScanFunction(BinaryReader input, BinaryWriter output, List<EventColumn> columns, string[] labels)
{
    public const string Name = "massif_scan";

    // The planner needs a size to keep the scan on the streaming side of a join. One taken from the blocks would differ between cores.
    private const long EstimatedRows = 1_000_000;

    private static ScanFunction _registered = null!;

    private readonly List<(ScanRequest Request, EventColumn[] Columns, long Chunk, byte[] Rows)> _scans = [];
    private readonly List<EventColumn> _columns = columns;

    /// <summary>Adds the function to a database. A process can use only the one that it has registered last.</summary>
    public void Register(DuckDBConnection database)
    {
        _registered = this;
        var function = DuckApi.CreateFunction();
        DuckApi.SetName(function, Name);
        DuckApi.SetBind(function, &OnBind);
        DuckApi.SetInit(function, &OnInit);
        DuckApi.SetFunction(function, &OnFetch);
        DuckApi.SupportProjection(function, 1);
        var state = DuckApi.Register(database.NativeConnection, function);
        DuckApi.DestroyFunction(&function);
        if (state != 0) throw new IOException($"{Name} cannot be registered");
    }

    [UnmanagedCallersOnly]
    private static void OnBind(nint info)
    {
        foreach (var column in _registered._columns)
        {
            using var type = NativeMethods.LogicalType.DuckDBCreateLogicalType(column.Type switch
            {
                ColumnType.Number => DuckDBType.BigInt,
                ColumnType.Time => DuckDBType.TimestampNs,
                _ => DuckDBType.Varchar,
            });
            DuckApi.AddColumn(info, column.Name, type);
        }

        DuckApi.SetCardinality(info, EstimatedRows, 0);
    }

    [UnmanagedCallersOnly]
    private static void OnInit(nint info) => _registered.Open(info);

    // Any other exception ends the process, which the core reports.
    [UnmanagedCallersOnly]
    private static void OnFetch(nint info, nint chunk)
    {
        try
        {
            _registered.Fetch((int)DuckApi.GetInitData(info), chunk);
        }
        catch (Exception failure) when (failure is IOException or OutOfMemoryException)
        {
            DuckApi.SetError(info, failure is IOException ? failure.Message : "bad_alloc");
        }
    }

    private void Open(nint info)
    {
        var wanted = new byte[DuckApi.GetColumnCount(info)];
        for (var i = 0; i < wanted.Length; i++) wanted[i] = (byte)DuckApi.GetColumnIndex(info, i);
        DuckApi.SetInitData(info, _scans.Count, 0);
        _scans.Add((new(wanted, labels), [.. wanted.Select(index => _columns[index])], 0, []));
    }

    private void Fetch(int number, nint chunk)
    {
        ref var scan = ref CollectionsMarshal.AsSpan(_scans)[number];
        output.WriteToken(SqlToken.Fetch);
        output.Write(sizeof(long) + scan.Request.Bytes.Length);
        output.Write(scan.Chunk++);
        output.Write(scan.Request.Bytes);
        output.Flush();
        ColumnWriter.Write(chunk, scan.Columns, input.ReadText(ref scan.Rows, pinned: true));
    }
}
