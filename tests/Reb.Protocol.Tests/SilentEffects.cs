namespace Massif.Reb.Protocol.Tests;

/// <summary>A host that ignores all effects and only counts records, for tests of the core alone.</summary>
internal sealed class SilentEffects : IBroadcastEffects, ITransferEffects, IStartEffects
{
    public static readonly EncodedBatch Batch = new(default, new byte[100]);

    public long LastRecord { get; private set; }

    public ITransferEffects Transfer => this;

    public void SendVote(ReplicaSet to, in Vote vote)
    {
    }

    public void SendStatus(ReplicaSet to, bool toSource, in StreamStatus status)
    {
    }

    public void SendGone(ReplicaId to, in InstanceId low)
    {
    }

    public void SendDones(ReplicaId to, in InstanceId first, int count)
    {
    }

    public void SendFetch(ReplicaId to, in InstanceId instance, in Digest digest)
    {
    }

    public int SendPayload(ReplicaId to, in InstanceId instance, in Digest digest) => 0;

    public void StorePayload(in InstanceId instance, in Digest digest, in EncodedBatch batch) => LastRecord++;

    public void LogVote(in Vote vote) => LastRecord++;

    public long LogDelivered(in InstanceId instance, in Digest digest, int length, in Digest chain) => ++LastRecord;

    public void Deliver(in InstanceId instance, in Digest digest)
    {
    }

    public void DropPayload(in InstanceId instance, in Digest digest)
    {
    }

    public void Accuse(EvidenceKind kind, ReplicaSet who, in InstanceId instance, in Digest first, in Digest second)
    {
    }

    public void SendQuery(ReplicaSet to, in InstanceId above)
    {
    }

    public void SendOffers(ReplicaId to, in InstanceId above)
    {
    }

    public void SendStateFetch(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset)
    {
    }

    public void SendStatePart(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset)
    {
    }

    public void SendDigestsQuestion(ReplicaId to, in InstanceId first, int count)
    {
    }

    public void SendDigests(ReplicaId to, in InstanceId first, int count)
    {
    }

    public void AccuseOfWrongDigests(ReplicaId who, in InstanceId last, in Digest chain, in Digest claimed)
    {
    }

    public void MakeCheckpoint(in InstanceId last, in Digest chain)
    {
    }

    public long LogJump(in InstanceId last, in Digest chain) => ++LastRecord;

    public void AccuseOfWrongState(ReplicaId who, in InstanceId checkpoint, in Digest state)
    {
    }
    public void SendStart(ReplicaSet to, StartMark mark)
    {
    }

    public void SendStartAnswer(ReplicaId to, StartMark answered, StartMark earlier)
    {
    }

    public void LogStart(StartMark mark, bool settled) => LastRecord++;

    public void LogPeerStart(ReplicaId peer, StartMark mark, StartMark earlier) => LastRecord++;

    public void LogEchoForbidden() => LastRecord++;
}
