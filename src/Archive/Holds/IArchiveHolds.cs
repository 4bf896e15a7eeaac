namespace Massif.Archive;

/// <summary>The start of a legal hold. An archive has no holes, so it keeps everything from there on.</summary>
/// <param name="Channel">The channel; null for all.</param>
/// <param name="Since">The earliest time of a held event.</param>
public sealed record HoldStart(string? Channel, DateTimeOffset Since)
{
    /// <summary>Gets the agreed time from which batches are kept. An edge's clock may be ahead of agreed time.</summary>
    public DateTimeOffset KeptSince => Since - TimeSpan.FromHours(1);
}

/// <summary>The legal holds of an archive. Any thread may use it, and no member waits.</summary>
public interface IArchiveHolds
{
    /// <summary>Gets the holds that this core knows.</summary>
    IReadOnlyList<HoldStart> Current { get; }

    /// <summary>Returns whether <see cref="Current"/> is known to be up to date. If not, it starts to find out.</summary>
    bool Confirm();
}
