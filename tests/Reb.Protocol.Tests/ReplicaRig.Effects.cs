namespace Massif.Reb.Protocol.Tests;

/// <content>The effects in the form of a transcript. Journal records can be restored after a crash.</content>
internal sealed partial class ReplicaRig : IBroadcastEffects, ITransferEffects
{
    ITransferEffects IBroadcastEffects.Transfer => this;

    void IBroadcastEffects.SendVote(ReplicaSet to, in Vote vote) =>
        Say($"send {to} {vote.Kind} {Names.Of(vote.Instance)} {Names.Of(vote.Digest)}");

    void IBroadcastEffects.SendStatus(ReplicaSet to, bool toSource, in StreamStatus status) => Say(
        $"status{Names.Of(status.Incarnation)} to {to}{(toSource ? " and source" : "")} counter {status.StartCounter} " +
        $"low {status.Low} high {status.High} durable {status.Durable} have {Names.Of(status.Have, status.Low)}");

    void IBroadcastEffects.SendGone(ReplicaId to, in InstanceId low) =>
        Say($"send {ReplicaSet.Of(to)} Gone{Names.Of(low.Incarnation)} below {Names.Of(low)}");

    void IBroadcastEffects.SendDones(ReplicaId to, in InstanceId first, int count) =>
        Say($"send {ReplicaSet.Of(to)} {count} Dones from {Names.Of(first)}");

    void IBroadcastEffects.SendFetch(ReplicaId to, in InstanceId instance, in Digest digest) =>
        Say($"send {ReplicaSet.Of(to)} Fetch {Names.Of(instance)} {Names.Of(digest)}");

    int IBroadcastEffects.SendPayload(ReplicaId to, in InstanceId instance, in Digest digest)
    {
        Say($"send {ReplicaSet.Of(to)} Payload {Names.Of(instance)} {Names.Of(digest)}");
        return 100;
    }

    void IBroadcastEffects.StorePayload(in InstanceId instance, in Digest digest, in EncodedBatch batch)
    {
        var (id, hash, length) = (instance, digest, batch.Payload.Length);
        Log($"StorePayload {Names.Of(id)} {Names.Of(hash)}", core => core.RestorePayload(id, hash, length));
    }

    void IBroadcastEffects.LogVote(in Vote vote)
    {
        var own = vote;
        Log($"log {own.Kind} {Names.Of(own.Instance)} {Names.Of(own.Digest)}", core => core.RestoreVote(own));
    }

    long IBroadcastEffects.LogDelivered(in InstanceId instance, in Digest digest, int length, in Digest chain)
    {
        var (id, hash, chained) = (instance, digest, chain);
        return Log($"LogDelivered {Names.Of(id)} {Names.Of(hash)}", core => core.RestoreDelivered(id, hash, length, chained));
    }

    void IBroadcastEffects.Deliver(in InstanceId instance, in Digest digest) =>
        Say($"Deliver {Names.Of(instance)} {Names.Of(digest)}");

    void IBroadcastEffects.DropPayload(in InstanceId instance, in Digest digest) =>
        Say($"DropPayload {Names.Of(instance)} {Names.Of(digest)}");

    void IBroadcastEffects.Accuse(EvidenceKind kind, ReplicaSet who, in InstanceId instance, in Digest first, in Digest second) =>
        Say($"evidence {kind} {(who.IsEmpty ? "source" : who)} {Names.Of(instance)} {Names.Of(first)} {Names.Of(second)}");

    void ITransferEffects.SendQuery(ReplicaSet to, in InstanceId above) => Say($"send {to} Query {Names.Of(above)}");

    void ITransferEffects.SendOffers(ReplicaId to, in InstanceId above) => Say($"send {ReplicaSet.Of(to)} Offers from {Names.Of(above)}");

    void ITransferEffects.SendStateFetch(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset) =>
        Say($"send {ReplicaSet.Of(to)} FetchState {Names.Of(checkpoint)} {Names.Of(state)} from {offset}");

    void ITransferEffects.SendStatePart(ReplicaId to, in InstanceId checkpoint, in Digest state, int offset) =>
        Say($"send {ReplicaSet.Of(to)} Part {Names.Of(checkpoint)} {Names.Of(state)} from {offset}");

    void ITransferEffects.SendDigestsQuestion(ReplicaId to, in InstanceId first, int count) =>
        Say($"send {ReplicaSet.Of(to)} Question for {count} digests from {Names.Of(first)}");

    void ITransferEffects.SendDigests(ReplicaId to, in InstanceId first, int count) =>
        Say($"send {ReplicaSet.Of(to)} {count} Digests from {Names.Of(first)}");

    void ITransferEffects.AccuseOfWrongDigests(ReplicaId who, in InstanceId last, in Digest chain, in Digest claimed) =>
        Say($"evidence WrongDigests {ReplicaSet.Of(who)} {Names.Of(last)}");

    void ITransferEffects.MakeCheckpoint(in InstanceId last, in Digest chain) => Say($"MakeCheckpoint {Names.Of(last)}");

    long ITransferEffects.LogJump(in InstanceId last, in Digest chain)
    {
        var (id, chained) = (last, chain);
        return Log($"LogJump {Names.Of(id)}", core => core.RestoreJump(id.Incarnation, id.Seq, chained));
    }

    void ITransferEffects.AccuseOfWrongState(ReplicaId who, in InstanceId checkpoint, in Digest state) =>
        Say($"evidence WrongState {ReplicaSet.Of(who)} {Names.Of(checkpoint)} {Names.Of(state)} -");
}
