using System.Buffers.Binary;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Feeds;
using Massif.Outputs.Gateway;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;

namespace Massif.Simulation;

/// <summary>Holds the feed of the replicas, and the gateway that writes outputs of it, to their promises, by name.</summary>
internal sealed class OutputChecker(DomainWorld world)
{
    /// <summary>How many positions above the written one a gateway may hold.</summary>
    public const int WindowMax = 256;

    /// <summary>The condition of a filtered output, and the text in all lines for which it is true.</summary>
    public const string Condition = "host.name == host-1";

    private const string TextOfCondition = " host-1 ";

    private readonly Dictionary<ulong, FeedEntry> _feed = []; // By position, as the first correct replica had it.
    private readonly List<(string Name, ulong Start)> _defined = []; // An output's number is its place here, from 1.
    private readonly Dictionary<uint, Output> _outputs = [];
    private readonly BatchUnpacker _unpacker = new();
    private HashSet<string> _names = [];

    private enum Became : byte
    {
        Record,
        Nothing,
        Gap,
    }

    /// <summary>Gets or sets whether an output may leave out what too few cores have.</summary>
    public bool AllowsGaps { get; set; } = true;

    /// <summary>The checks of outputs that sort by time.</summary>
    public SortedChecker Sorted { get; } = new(world);

    /// <summary>Gets the entries of the feed so far, in their order.</summary>
    public IEnumerable<FeedEntry> Feed => _feed.OrderBy(entry => entry.Key).Select(entry => entry.Value);

    /// <summary>A correct replica is back: its whole feed has to be right again.</summary>
    public static void Restarted(CoreProcess core) => core.FeedSeen = core.Host!.Feed.Log.Low - 1;

    /// <summary>Looks at what is new in the feed of a correct replica.</summary>
    public void Observe(CoreProcess core)
    {
        var feed = core.Host!.Feed;
        if (core.FeedSeen >= feed.Head) return;
        var cursor = new FeedCursor();
        for (var position = core.FeedSeen + 1; position <= feed.Head; position++)
        {
            if (feed.Log.Find(position, cursor) is not { } record) continue; // It took its state from others, or deleted this.
            var entry = record[position];
            if (_feed.TryAdd(position, entry))
            {
                if (entry.Head.Kind == OutputItemKind.Decision) Define(position, PastDecision.FromJson(entry.Data.Span));
                continue;
            }

            var known = _feed[position];
            var isSame = known.Head == entry.Head && known.Events == entry.Events && known.Data.Span.SequenceEqual(entry.Data.Span);
            Demand.That(isSame, "EqualFeed", $"{core.Name} has {entry.Head} at {position}, and others have {known.Head}");
        }

        core.FeedSeen = feed.Head;
    }

    /// <summary>Looks at the gateway after a turn.</summary>
    public static void Observe(GatewayProcess gateway)
    {
        foreach (var output in gateway.Host!.Outputs)
        {
            var isBounded = output.HeldPositions.Count <= WindowMax && output.HeldPositions.All(held => held > output.Progress.Position);
            Demand.That(isBounded, "BoundedMemory", $"{gateway.Name} holds {output.HeldPositions.Count} items of {output.Definition.Name}");
        }
    }

    /// <summary>The gateway begins to write an output behind a position.</summary>
    public void Opened(uint number, OutputDefinition definition, ulong position)
    {
        Demand.That(
            number <= _defined.Count && _defined[(int)number - 1].Name == definition.Name,
            "OnlyAgreed",
            $"nobody decided output {number}, {definition.Name}");
        if (!_outputs.TryGetValue(number, out var output))
        {
            _outputs.Add(number, output = new() { Newest = position });
            var start = _defined[(int)number - 1].Start;
            Demand.That(position == start, "BeginsWhereDecided", $"{definition.Name} begins behind {position} and was decided at {start}");
        }

        Demand.That(
            position >= output.Acked && position <= output.Newest,
            "AckedIsWritten",
            $"{definition.Name} goes on behind {position}, {output.Acked} was acknowledged, and {output.Newest} handed on");
        (output.Definition, output.Began, output.Next) = (definition, position, position + 1);
    }

    /// <summary>The gateway hands an item to the writer: the right one, and the next one.</summary>
    public void HandedOn(uint number, in WriterItem item)
    {
        var output = _outputs[number];
        var first = item.GapFrom > 0 ? item.GapFrom : item.Position;
        Demand.That(first == output.Next, "InOrder", $"{output.Definition!.Name} gets {first}, and {output.Next} is next");
        if (item.GapFrom > 0) CheckGap(output, number, item.GapFrom, item.Position);
        else Demand.That(IsRight(output.Definition!, item), "OnlyAgreed", $"{output.Definition!.Name} gets {item.Head} at {item.Position}");
        for (; output.Next <= item.Position; output.Next++)
            output.Became[output.Next] = item.GapFrom > 0 ? Became.Gap : item.Head is null ? Became.Nothing : Became.Record;
        output.Newest = Math.Max(output.Newest, item.Position);
        Sorted.HandedOn(number, item);
    }

    /// <summary>
    /// The gateway acknowledges: after every restart with its disk it must know as much. Where its writer began, it only repeats.
    /// </summary>
    public void Acknowledged(OutputAck ack)
    {
        if (ack.Life > 0 && _outputs.TryGetValue(ack.Output.Number, out var output) && ack.Position > output.Began)
            output.Acked = Math.Max(output.Acked, ack.Position);
    }

    /// <summary>The gateway lost its disk: it may know less than it had acknowledged.</summary>
    public void StateLost()
    {
        foreach (var output in _outputs.Values) output.Acked = 0;
        Sorted.StateLost();
    }

    /// <summary>Returns what is not yet delivered and acknowledged everywhere; null if everything is.</summary>
    public string? Missing()
    {
        var head = world.CorrectCores.Max(core => core.Host!.Feed.Head);
        foreach (var core in world.CorrectCores)
        {
            if (core.Host!.Feed.Head < head)
            {
                return $"{core.Name} has {core.Host.Feed.Head} of {head} entries of the feed; "
                    + string.Join("; ", world.CorrectCores.Select(one => $"{one.Name} {one.Host?.Replica.Order.Core}"));
            }

            foreach (var session in core.Host.Replica.Outputs.Sessions)
            {
                if (session.Memory.Position == head) continue;
                var output = world.Gateway?.Host?.Outputs.FirstOrDefault(output => output.Key.Number == session.Key.Number);
                var written = output?.Progress.Position;
                return $"{core.Name} knows that {session.Memory.Position} of {head} are written of {session.Definition.Name}, "
                    + $"and the gateway has written {written}";
            }
        }

        return null;
    }

    /// <summary>Returns whether the entry at a position is a batch with messages for subscribers.</summary>
    public bool HasMessages(ulong position) => _feed.GetValueOrDefault(position) is { Head.Kind: OutputItemKind.Batch, Data.Length: > 0 };

    /// <summary>Returns whether an output has a condition that no event of a batch meets.</summary>
    public bool SelectsNothing(uint number, in OutputItemHead head) =>
        _outputs.GetValueOrDefault(number)?.Definition?.Where is not null && IsSelection(head, default, isWhole: false)
        && world.Checker.PayloadOf(head.Source, head.Seq) is not null;

    /// <summary>Every record stands at its destination once.</summary>
    public void CheckEnd()
    {
        foreach (var (number, output) in _outputs)
        {
            if (!_names.Contains(output.Definition!.Name)) continue; // It was removed before its writer was ready.
            if (output.Definition.OrderWait is not null)
            {
                Sorted.CheckEnd(number);
                continue;
            }

            var written = world.Gateway!.Writers.Written(number).CountBy(position => position).ToDictionary();
            for (var position = _defined[(int)number - 1].Start + 1; position <= output.Newest; position++)
            {
                var (became, times) = (output.Became.GetValueOrDefault(position, Became.Nothing), written.GetValueOrDefault(position));
                var isRight = times == (became == Became.Record ? 1 : 0)
                    || (became == Became.Gap && times == 1); // It came before the gateway lost its state.
                Demand.That(isRight, "ExactlyOnce", $"{output.Definition!.Name} has {position} {times} times, and it was a {became}");
            }
        }
    }

    /// <summary>Operators have decided which outputs there are.</summary>
    private void Define(ulong position, PastDecision decision)
    {
        foreach (var driver in world.Drivers) driver.OnDecided(position, decision);
        if (decision.Kind != "outputs") return;
        var outputs = OutputList.Parse("outputs", world.Administration.Outputs!.TextOf(decision.DecidedAt), new())!.Outputs;
        foreach (var output in outputs)
            if (!_names.Contains(output.Name)) _defined.Add((output.Name, output.From == OutputStart.Now ? position : 0));
        _names = [.. outputs.Select(output => output.Name)];
    }

    /// <summary>
    /// A gap is right only if no correct replica within reach still has one of its items, or fewer than f + 1 can attest it. For a filtered
    /// output they need the payload for that.
    /// </summary>
    private void CheckGap(Output output, uint number, ulong from, ulong to)
    {
        var definition = output.Definition!;
        Demand.That(AllowsGaps, "NoGap", $"output {number} leaves out {from} to {to}, although nothing was lost");
        var near = world.CorrectCores.Where(core => core.Alive && world.Network.IsUp(core.Index, world.Gateway!.Index)).ToList();
        for (var position = from; position <= to; position++)
        {
            if (!IsFor(definition, _feed[position])) continue;
            var attesting = near.Count(core => Has(core, position, definition.Where is not null));
            var isLost = attesting < world.Domain.Quorums.OneCorrect || !near.Exists(core => Has(core, position, needsPayload: true));
            Demand.That(isLost, "NoGap", $"output {number} leaves out {from} to {to}, and {attesting} replicas have {position}");
        }
    }

    private static bool Has(CoreProcess core, ulong position, bool needsPayload)
    {
        if (core.Host!.Feed.Find(position, new()) is not { } record) return false;
        var head = record[position].Head;
        return !needsPayload || head.Kind != OutputItemKind.Batch || core.Host.Replica.ReadPayload(head.Source, head.Seq) is not null;
    }

    /// <summary>An output gets the first revision of an alarm; none here asks for more.</summary>
    private static bool IsFor(OutputDefinition definition, in FeedEntry entry) =>
        entry.Head.Kind != OutputItemKind.Frontier && ContentOf(entry.Head.Kind) == definition.Content
        && (entry.Head.Kind != OutputItemKind.Alarm || Alarm.Read(entry.Data.Span).Revision == 1);

    private static OutputContent ContentOf(OutputItemKind kind) => kind switch
    {
        OutputItemKind.Alarm => OutputContent.Alarms,
        OutputItemKind.Decision => OutputContent.Changes,
        OutputItemKind.Fault => OutputContent.Evidence,
        OutputItemKind.Incident => OutputContent.Incidents,
        _ => OutputContent.Events,
    };

    /// <summary>Returns whether an item is what the definition makes of the entry that was agreed on.</summary>
    private bool IsRight(OutputDefinition definition, in WriterItem item)
    {
        if (!_feed.TryGetValue(item.Position, out var entry)) return false;
        if (entry.Head.Kind == OutputItemKind.Frontier && definition.OrderWait is not null) return item.Head == entry.Head;
        if (!IsFor(definition, entry)) return item.Head is null;
        var isWhole = item.Head == entry.Head && Digest.Of(item.Payload.Span) == entry.Head.PayloadHash;
        return definition.Where is null ? isWhole : IsSelection(entry.Head, item, isWhole);
    }

    private bool IsSelection(in OutputItemHead whole, in WriterItem item, bool isWhole)
    {
        if (world.Checker.PayloadOf(whole.Source, whole.Seq) is not { } payload) return true; // Only a Byzantine edge knows it.
        var texts = TextsOf(_unpacker.Unpack(payload, whole.UnpackedLength));
        var chosen = Enumerable.Range(0, texts.Count)
            .Where(index => texts[index].Contains(TextOfCondition, StringComparison.Ordinal))
            .ToList();
        if (chosen.Count == 0) return item.Head is null;
        if (chosen.Count == texts.Count) return isWhole;
        if (item.Head?.Kind != OutputItemKind.Selection) return false;
        var selection = item.Payload.Span;
        if (BinaryPrimitives.ReadUInt16LittleEndian(selection) != chosen.Count) return false;
        var inside = TextsOf(selection[(2 + (2 * chosen.Count))..]);
        for (var i = 0; i < chosen.Count; i++)
        {
            if (BinaryPrimitives.ReadUInt16LittleEndian(selection[(2 + (2 * i))..]) != chosen[i]) return false;
            if (inside[i] != texts[chosen[i]]) return false;
        }

        return inside.Count == chosen.Count;
    }

    private static List<string> TextsOf(ReadOnlySpan<byte> batch)
    {
        var texts = new List<string>();
        if (!BatchReader.TryOpen(batch, out var events, out _)) return texts;
        foreach (var one in events) texts.Add(Encoding.Latin1.GetString(one.Raw));
        return texts;
    }

    private sealed class Output
    {
        public OutputDefinition? Definition { get; set; }

        /// <summary>Gets or sets the position behind which its writer began.</summary>
        public ulong Began { get; set; }

        /// <summary>Gets or sets the position that its writer gets next.</summary>
        public ulong Next { get; set; }

        /// <summary>Gets or sets the highest position that any writer got.</summary>
        public ulong Newest { get; set; }

        public ulong Acked { get; set; }

        /// <summary>Gets what became of each position.</summary>
        public Dictionary<ulong, Became> Became { get; } = [];
    }
}
