using Massif.Domain;

namespace Massif.Admin;

/// <summary>What a user wants to change in the section <c>archive</c>. Null leaves a setting as it is.</summary>
internal sealed record ArchiveEdit
{
    /// <summary>Gets the retention of <see cref="Channel"/>, or else of the channels without their own.</summary>
    public int? Days { get; init; }

    public string? Channel { get; init; }

    /// <summary>Gets whether <see cref="Channel"/> loses its own retention.</summary>
    public bool ResetsChannel { get; init; }

    public string? Url { get; init; }

    public Uri? Endpoint { get; init; }

    public string? Region { get; init; }

    public bool? PathStyle { get; init; }

    public bool? ObjectLock { get; init; }

    public bool RemovesStore { get; init; }

    /// <summary>Gets the secret key for new objects. The previous one becomes an old key.</summary>
    public byte[]? Key { get; init; }

    /// <summary>Gets further secret keys, which only decrypt.</summary>
    public IReadOnlyList<byte[]> OldKeys { get; init; } = [];

    /// <summary>Gets the IDs of the old keys to remove.</summary>
    public IReadOnlyList<string> RemovedKeys { get; init; } = [];

    /// <summary>Returns the secret keys that the cores must be given, the current one first.</summary>
    public IReadOnlyList<byte[]> Secrets() => Key is null ? OldKeys : [Key, .. OldKeys];

    /// <summary>Returns the changed section.</summary>
    /// <exception cref="OperationException">The options contradict each other or the domain.</exception>
    public DomainArchive ApplyTo(DomainArchive archive, DomainDescription domain) =>
        ApplyDays(archive, domain) with { Cold = ApplyStore(archive.Cold) };

    private DomainArchive ApplyDays(DomainArchive archive, DomainDescription domain)
    {
        if (Days is < 1 or > DomainArchive.MaxDays)
            throw Failure.Invalid(FormattableString.Invariant($"DAYS must be from 1 to {DomainArchive.MaxDays}."));
        if (Channel is null)
            return ResetsChannel ? throw Failure.Invalid("--default needs --channel.") : archive with { Days = Days ?? archive.Days };
        if (Channel != "events" && !archive.Channels.ContainsKey(Channel) && domain.Channels.All(known => known.Name != Channel))
            throw Failure.Invalid($"The domain has no channel {Channel}. Add it with: massif domain add channel {Channel}");
        var channels = archive.Channels.ToDictionary();
        if (Days is { } days) channels[Channel] = days;
        else channels.Remove(Channel);
        return archive with { Channels = channels };
    }

    private DomainColdStore? ApplyStore(DomainColdStore? present)
    {
        object?[] options = [Url, Endpoint, Region, PathStyle, ObjectLock, .. Secrets(), .. RemovedKeys];
        if (Array.TrueForAll(options, option => option is null)) return RemovesStore ? null : present;
        if (RemovesStore) throw Failure.Invalid("--no-cold cannot be combined with other options of the store.");
        var url = Url?.Trim().TrimEnd('/') ?? present?.Url ?? throw Failure.Invalid("The domain has no cold store; add --cold URL.");
        var key = (Key is null ? present?.Key : ColdKeys.FingerprintOf(Key)) ?? throw Failure.Invalid(
            "A cold store needs a key. Create one with \"openssl rand -hex 32 >cold.key\", keep a copy, and add: --cold-key cold.key");
        var oldKeys = (present?.AllKeys() ?? []).Union(OldKeys.Select(ColdKeys.FingerprintOf)).Except([key]).ToList();
        if (RemovedKeys.FirstOrDefault(id => oldKeys.RemoveAll(old => ColdKeys.IdOf(old) == id) == 0) is { } unknown)
            throw Failure.Invalid($"{unknown} is not the ID of an old key. See: massif archive show");

        // A directory has none of a bucket's settings.
        var earlier = url.StartsWith("s3:", StringComparison.Ordinal) ? present : null;
        var store = new DomainColdStore(url, key)
        {
            OldKeys = oldKeys,
            Endpoint = Endpoint ?? earlier?.Endpoint,
            Region = Region ?? earlier?.Region,
            PathStyle = PathStyle ?? earlier?.PathStyle,
            ObjectLock = ObjectLock ?? earlier?.ObjectLock ?? false,
        };
        return store.FindErrors() is [_, ..] errors ? throw Failure.Invalid(errors.Select(error => $"The cold store's {error}")) : store;
    }
}
