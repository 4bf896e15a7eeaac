using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Tables;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Tables;

/// <summary>The lookup tables as replicated state, and the uploads whose last part has not arrived.</summary>
/// <param name="domain">The domain.</param>
/// <param name="isList">Returns whether an indicator list has a name.</param>
/// <param name="changed">Receives the tables after each change and restore.</param>
public sealed class AgreedTables(DomainDescription domain, Func<string, bool> isList, Action<ImmutableArray<LookupTable>> changed)
    : StoredState("tables", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>Searches that began before a change need the old rows. Two bounds, because a table can be tiny.</summary>
    private const int ReplacedMax = 256;

    private readonly DomainTenant _tenant = domain.Tenant;

    private static readonly StateFormat Format = new StateFormat()
        .With<TablesResponse>("version tables uploads")
        .With<TableInfo>("name revision columns rows bytes updated updated_by rule")
        .With<TableUpload>("name revision bytes");

    // Only searches read these, so they are not stored, and cores may differ in them.
    private ImmutableList<LookupTable> _replaced = [];

    /// <summary>Gets the current tables.</summary>
    public TableSet Current
    {
        get;
        private set
        {
            field = value;
            changed(value.Tables);
        }
    } = TableSet.Empty;

    /// <summary>Gets whether <c>listed_in</c> can name a table.</summary>
    public bool AreListed { get; } = domain.Has(Feature.ListedTables);

    /// <inheritdoc />
    /// <remarks>The kernel would copy the whole state to find out whether it is empty.</remarks>
    public override bool IsStoredWhenEmpty => Current.Version > 0;

    /// <summary>Gets the most bytes of all uploads, and also of all replaced tables: as many as the largest table can have.</summary>
    internal long SpareBytes => Math.Min(LookupTable.BytesMax, _tenant.Scale(TableApi.TotalBytesMax));

    /// <summary>Returns a table with a revision, if it is current or this core still has it. The result must not change state.</summary>
    public LookupTable? Find(string name, string revision) =>
        Current.Tables.Concat(_replaced).FirstOrDefault(table => table.Name == name && table.Revision == revision);

    /// <summary>Returns the tables that <c>listed_in</c> can name in some rules: those that exist, or that they fill.</summary>
    public IReadOnlyCollection<string> NamesFor(RuleSet rules) =>
        AreListed ? [.. Current.All.Select(one => one.Info.Name).Union(rules.FilledTables)] : [];

    /// <summary>Returns whether an indicator list cannot have a name, because it belongs to a table.</summary>
    public bool IsTaken(string name, RuleSet rules) => Current.Find(name) is not null || NamesFor(rules).Contains(name);

    /// <inheritdoc cref="TablesResponse.CheckReplace"/>
    public string? CheckReplace(string name, int bytes, bool isFromRule) => LookupTable.CheckName(name)
        ?? (isList(name) ? LookupTable.TakenByList(name) : null)
        ?? Current.Summary.CheckReplace(name, bytes, isFromRule)
        ?? CheckQuota(name, bytes);

    /// <summary>Gives a table the rows of a scheduled search. Returns why it cannot, in which case the last table stays.</summary>
    /// <param name="table">The new content, from <see cref="LookupTable.Create"/>.</param>
    /// <param name="rule">The ID of the rule.</param>
    /// <param name="time">The agreed time.</param>
    public string? Fill(LookupTable table, string rule, DateTimeOffset time)
    {
        if (CheckReplace(table.Name, table.Content.Length, isFromRule: true) is { } error) return error;
        Replace(table, time, updatedBy: null, rule);
        return null;
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (!IsStoredWhenEmpty) return;
        LengthPrefix.Write(destination, part => Json.Write(part, Current.Summary));
        foreach (var table in Current.Tables) destination.Write(table.Content);
        foreach (var upload in Current.Uploads) destination.Write(upload.Content);
    }

    internal void Replace(LookupTable table, DateTimeOffset time, string? updatedBy, string? rule)
    {
        if (Current.Find(table.Name) is { Table: var old } && old.Revision != table.Revision) KeepForSearches(old);
        var info = new TableInfo(table.Name, table.Revision, table.Columns, table.Count, table.Content.Length, time, updatedBy, rule);
        Current = Current.With(table.Name, new(info, table));
    }

    internal void Keep(StoredUpload upload) => Current = Current.With(upload, Math.Max(SpareBytes, upload.Content.Length));

    internal void Remove(string name)
    {
        _replaced = _replaced.RemoveAll(table => table.Name == name);
        Current = Current.With(name, null);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        try
        {
            Current = state.IsEmpty ? TableSet.Empty : ReadSet(state, json);
        }
        catch (ArgumentOutOfRangeException invalid)
        {
            throw new FormatException("The lookup tables cannot be read.", invalid);
        }
    }

    private static TableSet ReadSet(ReadOnlySpan<byte> state, StateJson json)
    {
        var offset = sizeof(int) + BinaryPrimitives.ReadInt32LittleEndian(state);
        var summary = json.Read<TablesResponse>(state[sizeof(int)..offset]);
        var tables = new List<StoredLookupTable>();
        foreach (var info in summary.Tables)
        {
            tables.Add(new(info, LookupTable.Read(info.Name, state.Slice(offset, info.Bytes).ToArray())));
            offset += info.Bytes;
        }

        var uploads = new List<StoredUpload>();
        foreach (var upload in summary.Uploads)
        {
            uploads.Add(new(upload.Name, upload.Revision, state.Slice(offset, upload.Bytes).ToArray()));
            offset += upload.Bytes;
        }

        return new(summary.Version, [.. tables], [.. uploads]);
    }

    private void KeepForSearches(LookupTable old)
    {
        _replaced = _replaced.Add(old);
        while (_replaced.Count > ReplacedMax || _replaced.Sum(table => table.Content.Length) > SpareBytes)
            _replaced = _replaced.RemoveAt(0);
    }

    private string? CheckQuota(string name, int bytes)
    {
        var used = Current.Summary.Tables.Sum(table => (long)table.Bytes);
        var after = used - (Current.Summary.Find(name)?.Bytes ?? 0) + bytes;
        return _tenant.CheckGrowth("the tables", (used, after), TableApi.TotalBytesMax);
    }
}
