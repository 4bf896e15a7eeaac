using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis.CSharp;

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes that no schedule of the simulation shows, each killed by a named transcript of Reb.Protocol.Tests.</summary>
/// <remarks>
/// "Votes forgotten at delivery, before it is durable" harms nobody by itself: the journal is one ordered file, and a snapshot repeats
/// the deliveries that are not durable (<see cref="HostMutantList"/> has the mistake of leaving them out). The rule says it all the same
/// (R11), because a snapshot must not need what stands outside it. A second vote that counts at one replica brings about nothing that two
/// votes at two replicas would not. Of state transfer and old spools the adversary of the simulation plays only a part: it forges no state
/// together with its name, and sets back no spool.
/// </remarks>
[Trait(Tier.Name, Tier.Deep)]
public sealed class InteractionMutants
{
    private const string Tests = "tests/Reb.Protocol.Tests";

    internal static readonly Mutant[] Mutants =
    [
        new("A second ECHO counts (R4)", "src/Reb.Protocol/Streams/Instance.cs",
            Find: "            if (_echoed.Contains(from))\n                return known",
            Replace: "            if (known >= 0 && _candidates[known].Echoes.Contains(from))\n                return known",
            Replicas: 4, KilledBy: "equivocating-source"),
        new("A second voice counts (R4)", "src/Reb.Protocol/Streams/Instance.cs",
            Find: "        if (spoken && (known < 0 || !_candidates[known].Voices.Contains(from))) return Verdict.Equivocation;\n        if (spoken && ",
            Replace: "        if (spoken && known >= 0 && _candidates[known].Voices.Contains(from) && ",
            Replicas: 7, KilledBy: "one-voice"),
        new("Votes forgotten at delivery, before it is durable (R11)", "src/Reb.Protocol/Broadcast/ReliableBroadcast.Restore.cs",
            Find: "for (var seq = window.Durable + 1; seq < window.End; seq++)",
            Replace: "for (var seq = window.Low; seq < window.End; seq++)",
            Replicas: 4, KilledBy: "snapshot"),
        new("A payload without its ECHO counts as held (R3)", "src/Reb.Protocol/Streams/Instance.cs",
            Find: "=> Initial is null && !IsDecided;",
            Replace: "=> Initial is null && HeldCount == 0 && !IsDecided;",
            Replicas: 4, KilledBy: "restart-torn"),
        new("The voice is journalled and not read back (R13)", "src/Reb.Protocol/Broadcast/ReliableBroadcast.Restore.cs",
            Find: "        open.Record(_self, vote.Kind, vote.Digest);\n",
            Replace: "        if (vote.Kind == VoteKind.Echo) open.Record(_self, vote.Kind, vote.Digest);\n",
            Replicas: 4, KilledBy: "restart"),
        new("The start under way counts as an earlier one (R13)", "src/Reb.Protocol/Start/ReplicaStart.cs",
            Find: "if (answer.Earlier == Mark)",
            Replace: "if (answer.Earlier.IsNone && answer.Earlier == Mark)",
            Replicas: 4, KilledBy: "start-false-answer"),
        new("A checkpoint that one replica names is gone to (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "if (transfer.WhoOffers(offer).Count >= quorums.OneCorrect) lowest = offer;",
            Replace: "if (transfer.WhoOffers(offer).Count >= 1) lowest = offer;",
            Replicas: 4, KilledBy: "transfer"),
        new("The highest checkpoint is gone to, and not the lowest (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "offer.Seq >= lowest?.Seq",
            Replace: "offer.Seq <= lowest?.Seq",
            Replicas: 4, KilledBy: "transfer"),
        new("Who asks for what is beyond memory does not pay for the look-up (R7)", "src/Reb.Protocol/Broadcast/ReliableBroadcast.cs",
            Find: "isInJournal ? LookUpBytes : length",
            Replace: "length",
            Replicas: 4, KilledBy: "fetch-rate"),
        new("Who asks for checkpoints does not pay for what is named (R11)", "src/Reb.Protocol/Broadcast/ReliableBroadcast.Transfer.cs",
            Find: "above with { Epoch = QueryKey }, OffersBytes, now",
            Replace: "above with { Epoch = QueryKey }, 0, now",
            Replicas: 4, KilledBy: "query-rate"),
        new("A jump is told as durable before its record is (R11)", "src/Reb.Protocol/Broadcast/Announcer.cs",
            Find: "Math.Min(window.Confirmed, window.Ordered)",
            Replace: "Math.Min(window.Durable, window.Ordered)",
            Replicas: 4, KilledBy: "transfer"),
        new("What cannot be read is fetched again at once (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "transfer.Due = now.PlusMilliseconds(NotUnderstoodMs);",
            Replace: "Ask(transfer, now, effects);",
            Replicas: 4, KilledBy: "transfer-version"),
        new("A whole journal is announced to a peer at once (R9)", "src/Reb.Protocol/Broadcast/Announcer.cs",
            Find: "var allowed = served.AllowDigests(peer, wanted, now);",
            Replace: "var allowed = wanted;",
            Replicas: 4, KilledBy: "announce-rate"),
        new("What a peer could not be told yet counts as told (R9)", "src/Reb.Protocol/Broadcast/Announcer.cs",
            Find: "if (allowed < wanted) to = end = first + (ulong)allowed;",
            Replace: "if (allowed < wanted) to = first + (ulong)allowed;",
            Replicas: 4, KilledBy: "announce-rate"),
        new("GONE of one replica starts a state transfer (R7)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "return gone >= quorums.OneCorrect;",
            Replace: "return gone >= 1;",
            Replicas: 4, KilledBy: "transfer"),
        new("A part of a state may be of any length (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "count != expected",
            Replace: "count < 1",
            Replicas: 4, KilledBy: "transfer"),
        new("One who is left behind by f + 1 waits for ever (R7)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "return ahead >= quorums.OneCorrect;",
            Replace: "return ahead >= quorums.Replicas;",
            Replicas: 4, KilledBy: "transfer-left-behind"),
        new("One GONE is enough for a jump (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "else if (IsGone(transfer.Window))",
            Replace: "else if (chosen.Length > 0)",
            Replicas: 4, KilledBy: "transfer-left-behind"),
        new("A state is loaded although low has passed what is gone (R11)", "src/Reb.Protocol/Transfer/StateTransfer.cs",
            Find: "        if (IsObsolete(transfer)) return Verdict.NotWanted;\n",
            Replace: "",
            Replicas: 4, KilledBy: "catch-up-gone"),
        new("Digests count although they do not lead to the checkpoint (R11)", "src/Reb.Protocol/Transfer/ChainCatchUp.cs",
            Find: "if (walk.Chain != target.Chain)",
            Replace: "if (walk.Chain == default)",
            Replicas: 4, KilledBy: "transfer-left-behind"),
        new("Who asks for digests does not pay for the look-up (R11)", "src/Reb.Protocol/Broadcast/ReliableBroadcast.CatchUp.cs",
            Find: "lookUps * LookUpBytes",
            Replace: "lookUps",
            Replicas: 4, KilledBy: "catch-up-served"),
        new("A spool that may be an old copy sends new batches at once (R0)", "src/Reb.Protocol/Source/BroadcastSource.cs",
            Find: "_openedWith == 0 || (_heard.Count >= _quorums.Available && !HoldsNew) ? Newest : _openedWith;",
            Replace: "Newest;",
            Replicas: 4, KilledBy: "source-old-copy"),
        new("Who knows of batches beyond the spool counts as heard (R0)", "src/Reb.Protocol/Source/BroadcastSource.cs",
            Find: "if (!IsAhead(status)) _heard",
            Replace: "_heard",
            Replicas: 4, KilledBy: "source-old-copy"),
        new("Incarnations that hold payloads are not counted (R8)", "src/Reb.Protocol/Streams/HoldingIncarnations.cs",
            Find: "_incarnations.Count >= options.HoldingIncarnationsPerStream &&",
            Replace: "_incarnations.Count < 0 &&",
            Replicas: 4, KilledBy: "incarnations-holding"),
        new("An incarnation without a place takes not even its lowest instance (R8)",
            "src/Reb.Protocol/Broadcast/ReliableBroadcast.Holding.cs",
            Find: "return hasPlace || seq == window.Low;",
            Replace: "return hasPlace;",
            Replicas: 4, KilledBy: "incarnations-holding"),
        new("A place is kept for ever (R8)", "src/Reb.Protocol/Streams/HoldingIncarnations.cs",
            Find: "if (incarnation.HoldsUndelivered) continue;",
            Replace: "if (incarnation.HoldsUndelivered || incarnation.Low > 0) continue;",
            Replicas: 4, KilledBy: "incarnations-holding"),
        new("What was decided in an incarnation without a place is never asked for (R7)",
            "src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs",
            Find: "if (window.IsNarrow && window.Find(window.Low) is { } lowest)",
            Replace: "if (window.IsNarrow && window.Find(window.Low) is { IsDecided: false } lowest)",
            Replicas: 4, KilledBy: "incarnations-holding"),
    ];

    private static readonly Lazy<Func<string, string>> Control = new(() => Load(Sources, "control"));

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    /// <summary>Gets the cores and the rig of their transcripts, as one assembly.</summary>
    private static CSharpCompilation Sources => MutantCompiler.Of("src/Reb.Protocol", Tests, "tests/Support");

    [Theory]
    [MemberData(nameof(Names))]
    public void The_transcript_of_a_mutant_is_another_one(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        var transcript = MutantCompiler.Read($"{Tests}/Interactions/{mutant.KilledBy}.txt").ReplaceLineEndings("\n");
        Assert.Equal(transcript, Control.Value(transcript)); // The same sources without the patch, compiled the same way.
        Assert.NotEqual(transcript, Load(MutantCompiler.Patched(mutant, Sources), name)(transcript));
    }

    /// <summary>Returns what replays a transcript.</summary>
    private static Func<string, string> Load(CSharpCompilation sources, string name)
    {
        var image = MutantCompiler.Emit(sources, name);
        var assembly = new AssemblyLoadContext(name).LoadFromStream(new MemoryStream(image));
        var tests = assembly.GetType("Massif.Reb.Protocol.Tests.InteractionTests")!;
        return tests.GetMethod("Replay", BindingFlags.Static | BindingFlags.NonPublic)!.CreateDelegate<Func<string, string>>();
    }
}
