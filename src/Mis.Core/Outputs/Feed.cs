using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Outputs;

/// <summary>The feed together with what is local to one replica: its log on disk, the positions of gateways, and waiting readers.</summary>
public sealed class Feed : AgreedFeed
{
    /// <summary>Opens the feed on the disk of a replica.</summary>
    /// <param name="disk">The disk.</param>
    /// <param name="limitBytes">Size limit of its log in bytes.</param>
    /// <param name="restartedIn">The present epoch if an operator restarted the domain with it; else 0.</param>
    public Feed(IDisk disk, long limitBytes, uint restartedIn = 0)
        : base(restartedIn)
    {
        Log = new(disk, limitBytes, Gateways.ToBytes);
        Gateways.Restore(Log.Remembered.Span);
    }

    /// <summary>Gets the signal that readers wait on for more entries.</summary>
    public FeedGrowth Growth { get; } = new();

    /// <summary>Gets the positions of the outputs' gateways.</summary>
    internal GatewayMemory Gateways { get; } = new();

    /// <summary>Gets the log.</summary>
    internal FeedLog Log { get; }

    /// <inheritdoc />
    protected override void Store(FeedRecord record) => Log.Append(record);

    /// <inheritdoc />
    protected override void OnHeadMoved() => Growth.Set(Head);
}
