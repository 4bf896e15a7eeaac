namespace Massif.Reb.Protocol;

/// <summary>The requests of state transfer to its host, in one order with the effects of the broadcast (R11).</summary>
public interface ITransferEffects
{
    /// <summary>Requests checkpoints of the incarnation at or above the seq of <paramref name="above"/>.</summary>
    void SendQuery(ReplicaSet to, in InstanceId above);

    /// <summary>
    /// Offers the stored checkpoints of the incarnation at or above the seq of <paramref name="above"/>, lowest first, and always the
    /// newest ones.
    /// </summary>
    void SendOffers(ReplicaId to, in InstanceId above);

    /// <summary>Requests the state with this hash, from an offset in bytes.</summary>
    void SendStateFetch(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset);

    /// <summary>Sends a part of the state with this hash, from an offset in bytes.</summary>
    void SendStatePart(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset);

    /// <summary>Requests the digests of <paramref name="count"/> delivered batches from <paramref name="first"/> on.</summary>
    void SendDigestsQuestion(ReplicaId to, in InstanceId first, int count);

    /// <summary>Sends these digests. The batches are delivered, and retention has not deleted them.</summary>
    void SendDigests(ReplicaId to, in InstanceId first, int count);

    /// <summary>Creates and stores a checkpoint after <paramref name="last"/>; <paramref name="chain"/> is the chained digest.</summary>
    void MakeCheckpoint(in InstanceId last, in Digest chain);

    /// <summary>
    /// Journal: the incarnation continues after <paramref name="last"/>, with the checkpoint that the application has accepted. The
    /// skipped seqs are a gap, which is reported to operators. Returns the number of the record, like <see
    /// cref="IBroadcastEffects.LogDelivered"/>.
    /// </summary>
    long LogJump(in InstanceId last, in Digest chain);

    /// <summary>Records evidence: a replica offered a state and sent bytes that do not match its hash.</summary>
    void AccuseOfWrongState(ReplicaId who, in InstanceId checkpoint, in Digest state);

    /// <summary>Records evidence: the digests of a replica up to <paramref name="last"/> lead to another chained digest.</summary>
    void AccuseOfWrongDigests(ReplicaId who, in InstanceId last, in Digest chain, in Digest claimed);
}
