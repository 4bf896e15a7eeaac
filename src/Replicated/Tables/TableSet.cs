using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Query.Tables;

namespace Massif.Replicated.Tables;

/// <summary>One version of all lookup tables. Immutable, so queries can read it on any thread.</summary>
/// <param name="Version">The number of changes so far.</param>
/// <param name="All">The tables, ordered by name.</param>
/// <param name="Uploads">The uploads whose last part has not arrived, oldest first.</param>
public sealed record TableSet(long Version, ImmutableArray<StoredLookupTable> All, ImmutableList<StoredUpload> Uploads)
{
    /// <summary>Gets the tables of a new domain.</summary>
    public static TableSet Empty { get; } = new(0, [], []);

    /// <summary>Gets the tables as stages read them.</summary>
    public ImmutableArray<LookupTable> Tables => [.. All.Select(one => one.Table)];

    /// <summary>Gets the tables without their rows.</summary>
    public TablesResponse Summary => new(
        Version, [.. All.Select(one => one.Info)], [.. Uploads.Select(one => new TableUpload(one.Name, one.Revision, one.Content.Length))]);

    /// <summary>Returns a table by its name.</summary>
    public StoredLookupTable? Find(string name) => All.FirstOrDefault(one => one.Info.Name == name);

    /// <summary>Replaces a table, or removes it if <paramref name="table"/> is null. Its upload ends.</summary>
    internal TableSet With(string name, StoredLookupTable? table)
    {
        var others = All.Where(one => one.Info.Name != name);
        var all = table is null ? others : others.Append(table);
        return new(Version + 1, [.. all.OrderBy(one => one.Info.Name, StringComparer.Ordinal)], UploadsWithout(name));
    }

    /// <summary>Replaces the upload of a table. The oldest others make room, so that abandoned ones block nobody.</summary>
    internal TableSet With(StoredUpload upload, long maxBytes = LookupTable.BytesMax)
    {
        var uploads = UploadsWithout(upload.Name).Add(upload);
        while (uploads.Count > TableApi.TablesMax || uploads.Sum(one => one.Content.Length) > maxBytes)
            uploads = uploads.RemoveAt(0);
        return new(Version + 1, All, uploads);
    }

    private ImmutableList<StoredUpload> UploadsWithout(string name) => Uploads.RemoveAll(one => one.Name == name);
}

/// <summary>A lookup table with its origin.</summary>
public sealed record StoredLookupTable(TableInfo Info, LookupTable Table);

/// <summary>The first parts of a table's next content, which has the given revision.</summary>
public sealed record StoredUpload(string Name, string Revision, byte[] Content);
