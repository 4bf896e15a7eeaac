using Massif.Archive.Blocks;

namespace Massif.Archive.Copies;

/// <summary>One channel, or all channels except some.</summary>
/// <param name="Only">The channel; null for all except <paramref name="Except"/>.</param>
/// <param name="Except">The excluded channels.</param>
public sealed record ChannelSelection(string? Only, IReadOnlyList<string> Except)
{
    /// <summary>Gets the selection of all channels.</summary>
    public static ChannelSelection All { get; } = new(null, []);

    /// <summary>Gets whether it excludes nothing.</summary>
    public bool IsAll => Only is null && Except.Count == 0;

    /// <summary>Gets the channel of the files that store these events.</summary>
    internal string FileChannel => Only ?? ChannelSplitter.Others;

    /// <summary>Returns whether it includes a channel.</summary>
    public bool Has(string channel) => Only is null ? !Except.Contains(channel) : channel == Only;

    /// <summary>Returns whether it includes all channels of another selection.</summary>
    public bool Includes(ChannelSelection other) => other.Only is { } one ? Has(one) : Only is null && !Except.Any(other.Has);
}

/// <summary>The events of some channels at consecutive positions of the feed.</summary>
/// <param name="Channels">The channels.</param>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
public sealed record ArchiveSpan(ChannelSelection Channels, ulong First, ulong Last);
