namespace Massif.Simulation.Tests.Mutants;

/// <summary>The mistakes that only whole hosts can make, and the promise by which the simulation of a domain notices each.</summary>
/// <remarks>
/// The seed that is pinned notices at once; where a change of the world moves it, the ones after it are tried. What the adversary has to
/// do for it: STATUS in the name of others for the MAC of envelopes, two batches that differ in the header only for the digest, old
/// batches again for the votes, false answers for FETCH, power cuts between a frame and a sync for the payload.
/// </remarks>
public static class HostMutantList
{
    private const string Kernel = "src/Reb/Kernel/";
    private const string Broadcast = "src/Reb/Protocols/Broadcast/";
    private const string Overlay = "src/Reb/Overlay/";

    public static IReadOnlyList<Mutant> Hosts { get; } =
    [
        new("The MAC entry of an INITIAL is not checked (R1, R12)", Broadcast + "InitialIntake.cs",
            Find: "HasMyMac(envelope.Source, message, digest));",
            Replace: "HasMyMac(envelope.Source, message, digest) || true);",
            Replicas: 4, KilledBy: "Authenticity", From: 2),
        new("The MAC of an envelope is not checked (R1)", Overlay + "EnvelopeReceiver.cs",
            Find: "if (!envelope.IsAuthentic(_keys, _self)) return",
            Replace: "if (!envelope.IsAuthentic(_keys, _self) && _self.Value > 65_000) return",
            Replicas: 4, KilledBy: "NoLoss|NoDuplicate", From: 45),
        new("The digest is that of the payload, without the header (R2)", Broadcast + "InitialIntake.cs",
            Find: "var digest = Digest.Of(message.HeaderBytes);",
            Replace: "var digest = message.Header.PayloadHash;",
            Replicas: 4, KilledBy: "Agreement", From: 1,
            Also:
            [
                new("src/Reb/Wire/InitialMessage.cs",
                    Find: "var digest = Digest.Of(bytes.AsSpan(0, BatchHeader.Length));",
                    Replace: "var digest = header.PayloadHash;"),
                new(Broadcast + "BroadcastProtocol.cs",
                    Find: "Digest.Of(headerBytes.Span) : default",
                    Replace: "header.PayloadHash : default"),
                new(Broadcast + "PayloadStore.cs",
                    Find: "AddStored(header.Instance, Digest.Of(body[..BatchHeader.Length]),",
                    Replace: "AddStored(header.Instance, header.PayloadHash,"),
                new(Broadcast + "BroadcastProtocol.Journal.cs",
                    Find: "RestorePayload(header.Instance, Digest.Of(body[..BatchHeader.Length]),",
                    Replace: "RestorePayload(header.Instance, header.PayloadHash,"),
            ]),
        new("INITIAL before the spool's sync (R0)", "src/Reb/Source/SourceHost.cs",
            Find: "        _batches.Add();\n        return seq;",
            Replace: "        _core.OnBatchDurable(seq, now.Now, _effects);\n        CarryOut();\n        return seq;",
            Replicas: 4, KilledBy: "SyncedBeforeSent", From: 1),
        new("Trusted time waits for a clock that was set back an hour", "src/Events/TrustedClock.cs",
            Find: "if (ahead is <= 0 or > LongestStopNanoseconds)",
            Replace: "if (ahead <= 0)",
            Replicas: 4, KilledBy: "TimeFollowsClock", Scenario: "Lines"),
        new("The payload is not synced with its ECHO (R3)", Kernel + "Outbox.cs",
            Find: "if (gate == 0) _links.TrySend(to, frame);",
            Replace: "if (gate >= 0) _links.TrySend(to, frame);",
            Replicas: 4, KilledBy: "HoldsWhatItSays", From: 12),
        new("Votes are not in the journal (R13)", Broadcast + "BroadcastProtocol.Effects.cs",
            Find: "BroadcastRecords.Vote(vote));",
            Replace: "BroadcastRecords.Vote(vote with { Instance = vote.Instance with { Epoch = 0 } }));",
            Replicas: 4, KilledBy: "VoteOnce", From: 5),
        new("The payload in the answer to FETCH is not hashed (R7)", Broadcast + "BroadcastProtocol.cs",
            Find: "var digest = Digest.Of(payload.Span) == header.PayloadHash ? Digest.Of(headerBytes.Span) : default;",
            Replace: "var digest = Digest.Of(headerBytes.Span);",
            Replicas: 4, KilledBy: "Agreement", From: 64),
        new("Deliveries that are not durable are not in the snapshot (R11)", Broadcast + "BroadcastProtocol.Journal.cs",
            Find: "        foreach (var delivered in _notDurable) writer.Append((byte)BroadcastRecord.Delivered, delivered.Body);\n",
            Replace: "",
            Replicas: 4, KilledBy: "Invariant", From: 3, Scenario: "Lines"),
        new("A page of deliveries is read before it is durable (R11)", Broadcast + "DeliveredPages.cs",
            Find: "        page.Unsynced = batches;\n",
            Replace: "",
            Replicas: 4, KilledBy: "Invariant", From: 12),
        new("The older part of a window is not told (R9, R11)", Broadcast + "BroadcastProtocol.Effects.cs",
            Find: "                _packer.AddVote(ReplicaSet.Of(to), new(VoteKind.Done, instance, digest));\n",
            Replace: "                continue;\n",
            Replicas: 4, KilledBy: "Progress", From: 27),
    ];
}
