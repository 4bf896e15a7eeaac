using Massif.Archive;

namespace Massif.Simulation;

/// <summary>One version of an object in a <see cref="SimulatedStore"/>.</summary>
/// <param name="id">Its ID; null in a store without versions.</param>
/// <param name="bytes">Its contents; null for a delete marker.</param>
internal sealed class StoredVersion(string? id, byte[]? bytes)
{
    public string? Id => id;

    public byte[]? Bytes { get; set; } = bytes;

    public DateTimeOffset? LockedUntil { get; set; }

    /// <summary>Gets or sets whether the store refuses its deletion forever, as under a legal hold.</summary>
    public bool IsUndeletable { get; set; }
}

/// <summary>What a cold store really holds. The cores see it only through a <see cref="StoreConnection"/>.</summary>
internal sealed class SimulatedStore(bool hasVersions)
{
    private readonly Dictionary<string, List<StoredVersion>> _objects = [];
    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, byte[]> _genuine = [];
    private int _lastId;

    /// <summary>Gets or sets how it misbehaves at present; null if it works.</summary>
    public ColdOccurrence? Misbehavior { get; set; }

    /// <summary>Gets or sets the callback for an upload that a correct core is about to begin.</summary>
    public Action<string> BeforeUpload { get; set; } = static _ => { };

    /// <summary>Gets or sets the callback for a deletion that a correct core requests: the core, the name and the version.</summary>
    public Action<string, string, StoredVersion> BeforeDeletion { get; set; } = static (_, _, _) => { };

    /// <summary>Returns the part of a name that all copies of an object share.</summary>
    public static string StemOf(string name) => name[..(name.LastIndexOf('-') + 1)];

    /// <summary>Returns a version, or the current one; null if it does not exist.</summary>
    public StoredVersion? Find(string name, string? version) =>
        _objects.GetValueOrDefault(name)?.FindLast(one => version is null || one.Id == version) is { Bytes: not null } found ? found : null;

    /// <summary>Returns all versions of the names with a prefix, except delete markers, by name.</summary>
    public List<(string Name, StoredVersion Version)> List(string prefix) =>
    [
        .. from name in _names.GetViewBetween(prefix, prefix + char.MaxValue)
           from version in _objects[name]
           where version.Bytes is not null
           select (name, version),
    ];

    /// <summary>Adds a version, which replaces the previous one in a store without versions. Null adds a delete marker.</summary>
    public StoredVersion Put(string name, byte[]? bytes)
    {
        if (!hasVersions || !_objects.TryGetValue(name, out var versions)) _objects[name] = versions = [];
        _names.Add(name);
        versions.Add(new(hasVersions ? FormattableString.Invariant($"v{++_lastId}") : null, bytes));
        return versions[^1];
    }

    public void Remove(string name, StoredVersion version)
    {
        _objects[name].Remove(version);
        if (_objects[name].Count == 0) _names.Remove(name);
    }

    /// <summary>Records what a correct core has tried to upload.</summary>
    public void NoteGenuine(string name, byte[] bytes)
    {
        if (!ColdSignature.IsName(name)) _genuine[StemOf(name)] = bytes;
    }

    /// <summary>Returns what a correct core has tried to upload under any copy of a name; null if none has.</summary>
    public byte[]? GenuineBytesOf(string name) => _genuine.GetValueOrDefault(StemOf(name));

    /// <summary>Returns whether a version has exactly the bytes of a correct core.</summary>
    public bool IsGenuine(string name, StoredVersion? version) =>
        GenuineBytesOf(name) is { } genuine && version?.Bytes is { } bytes && bytes.AsSpan().SequenceEqual(genuine);

    /// <summary>Returns whether the object is where an entry says, and unaltered.</summary>
    public bool IsIntact(ColdObject entry) => IsGenuine(entry.Name, Find(entry.Name, entry.Version));

    /// <summary>Returns the unaltered versions of all copies of an object.</summary>
    public List<(string Name, StoredVersion Version)> IntactCopiesOf(ColdObject entry) =>
        List(entry.Stem).FindAll(one => IsGenuine(one.Name, one.Version));
}
