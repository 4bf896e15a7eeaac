namespace Massif.Reb.Protocol;

/// <summary>The paths from a source to the replicas, and the effects of a <see cref="PathChooser"/>.</summary>
public interface IPathNetwork
{
    /// <summary>Gets the number of paths.</summary>
    int Count { get; }

    /// <summary>Returns whether the first link of a path is up.</summary>
    bool IsUp(int path, ReplicaId replica);

    /// <summary>Returns the cost of a byte on the first link of a path, at least 1.</summary>
    int CostOf(int path, ReplicaId replica);

    /// <summary>Returns whether a path passes a relay, so that one frame serves all replicas.</summary>
    bool IsRelayed(int path);

    /// <summary>Returns whether batches would wait behind those of a less urgent stream on a path.</summary>
    bool IsBusy(int path);

    /// <summary>Sends a probe, and passes it to <see cref="PathChooser.OnSent"/>.</summary>
    void SendProbe(int path, ReplicaSet to);

    /// <summary>Sends a batch again unless it was released, and passes it to <see cref="PathChooser.OnSent"/>.</summary>
    void Resend(ulong seq, int path, ReplicaSet to);

    /// <summary>Reports a change of mode or a fault.</summary>
    void Report(ReplicaId replica, int path, PathNews news);
}

/// <summary>A change of mode, with its reason, a fault of a path, or a change of path.</summary>
public enum PathNews : byte
{
    /// <summary>Calm, over this path.</summary>
    Calm,

    /// <summary>Paranoid: another path delivered before this one, which was in use.</summary>
    Overtaken,

    /// <summary>Paranoid: the replica sends no receipt on any path.</summary>
    Silent,

    /// <summary>Paranoid: the first link of the path in use is down.</summary>
    LinkDown,

    /// <summary>Paranoid: the deadline leaves no time to try one path and then the others.</summary>
    TooSlow,

    /// <summary>A fault: the path lost or delayed envelopes while another one delivered.</summary>
    Blamed,

    /// <summary>Still calm, but over another path than this one.</summary>
    Left,
}
