using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Compatibility.Tests.Replay;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using NSec.Cryptography;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>
/// Plays recorded logs at a feature level. Before a recorded cut, it orders hostile variants of that cut's input, which so meet the
/// state in which the original was valid.
/// </summary>
internal sealed partial class HostileRun
{
    private const int CutsPerRestart = 50, AttemptsPerAttribute = 4, MaxMutatedLength = 16 * 1024;
    private const int EventsOfKeptAlarm = 1_100; // A revision lists 1,024.
    private const long Day = 86_400_000_000_000;

    private static readonly int[] SurrogateLengths = [1_030, 250, 62];
    private static readonly string[] Signers = ["ann", "guest", "web/ada", "web/al"];

    private static readonly DateTimeOffset[] ExtremeTimes =
        [DateTimeOffset.MinValue, DateTimeOffset.UnixEpoch.AddTicks(-1), new(2262, 4, 12, 0, 0, 0, default), DateTimeOffset.MaxValue];

    private readonly int _level;
    private readonly bool _returns;
    private readonly Random _random;
    private readonly HostileText _texts;
    private readonly HostileBatches _batches;
    private readonly Dictionary<string, int> _attempts = [];
    private readonly List<string> _seen = ["{}"];
    private CorePair _cores = null!;
    private ReplayStep[][] _ahead = [];
    private long _time;
    private string _input = "";

    /// <param name="seed">The seed of all choices.</param>
    /// <param name="level">The feature level of the domain.</param>
    /// <param name="hugeLength">About how many characters a huge value has.</param>
    /// <param name="returns">Whether accepted variants are undone. Otherwise they add up, and the recorded rejections play too.</param>
    public HostileRun(int seed, int level, int hugeLength, bool returns)
    {
        _returns = returns;
        _level = level;
        _random = new(seed);
        _texts = new(_random, hugeLength);
        _batches = new(_random, _texts);
    }

    /// <summary>Gets the types of the applications whose state has changed.</summary>
    public HashSet<Type> Changed { get; } = [];

    public static string AtLevel(string description, int level)
    {
        var text = Level().Replace(description, $"feature_level: {level}");

        // The keys that a lower level does not know become comments.
        if (!Feature.LastingProposals.IsAt(level)) text = text.Replace("\nconsecutive_renewals:", "\n#", StringComparison.Ordinal);
        if (!Feature.TimeReset.IsAt(level)) text = text.Replace("\nreset_time:", "\n#", StringComparison.Ordinal);
        return text;
    }

    /// <summary>Plays a log, the examples, and cuts in which time jumps and every kind of decision gets the text of another.</summary>
    public void Play(string name, bool mustBeEqual = true)
    {
        var log = ReplayStep.ReadAll(Corpus.PathOf(Corpus.Releases.Last(), "replay", $"{name}.jsonl.gz")).ToList();
        List<ReplayStep[]> cuts = // And epochs.
        [
            .. log.Index().Skip(2).Where(step => step.Item.Op is "begin" or "epoch").Select(step =>
                step.Item.Op == "epoch" ? [step.Item] : log.Skip(step.Index).TakeWhile(next => next.Op != "end").ToArray()),
        ];
        if (_returns) cuts.RemoveAll(cut => cut[0].Note!.StartsWith("Rejected", StringComparison.Ordinal));
        using var cores = new CorePair(log[0].Text!, AtLevel(log[1].Text!, _level), Changed) { MustBeEqual = mustBeEqual };
        _cores = cores;
        _time = 0;
        try
        {
            foreach (var (i, cut) in cuts.Index())
            {
                _ahead = [.. cuts.Skip(i + 1).Take(2).TakeWhile(next => next[0].Op == "begin")];
                if (cut[0].Op == "epoch") cores.BeginEpoch(AtLevel(cut[0].Text!, _level));
                else PlayWithVariants(cut);
            }

            foreach (var (kind, text) in Examples.All) PlayExample(kind, text, Signers[0]);
            PlayExample(DecisionKind.Commands, Examples.Block, Examples.Playbook);
            foreach (var node in cores.Domain.Members.Where(node => node.Warden is not null).Take(1))
                PlayExample(Post.Kind, Examples.Starts, Claim.NameOfWarden(node.Id));
            PlayExample(Post.Kind, Examples.LowDisk, Claim.NameOfCore(cores.Domain.Replicas[0].Id));
            foreach (var kind in cores.Steady.DecisionKinds.Order(StringComparer.Ordinal).ToList())
            {
                if (_random.Next(4) == 0) _time += Day << _random.Next(10);
                Decide(Sign(kind, _random.Pick(Signers), TimeOf(_time), _texts.Mutate(_random.Pick(_seen), _random.Pick(_seen))));
            }

            cores.Restart();
        }
        catch (Exception error)
        {
            throw new InvalidOperationException($"In {name}, at or after this input:\n{_input[..Math.Min(_input.Length, 1_500)]}", error);
        }
    }

    /// <summary>Deploys rules and an exception whose patterns are worst cases, and orders the events that make them so.</summary>
    /// <returns>The IDs of the rules that raised alarms.</returns>
    public List<string> PlayCostlyPatterns()
    {
        var log = ReplayStep.ReadAll(Corpus.PathOf(Corpus.Releases.Last(), "replay", "detection.jsonl.gz")).ToList();
        using var cores = new CorePair(log[0].Text!, AtLevel(log[1].Text!, _level), Changed);
        _cores = cores;
        _time = log.First(step => step.Op == "begin").Time;
        BatchOf(log.First(step => step.Op == "batch"), out var header);
        foreach (var (kind, text) in HostilePatterns.Decisions) Decide(Sign(kind, Signers[0], TimeOf(_time += 1_000_000_000), text));
        foreach (var line in HostilePatterns.Lines(_random))
        {
            var (hostile, payload) = _batches.OfLine(header, line, _time += 1_000_000_000);
            Cut("a worst case", () => cores.Order(hostile, payload));
            cores.Restart();
        }

        _time += 1_000_000_000;
        Cut("the release of the last batch", () => { });
        cores.Compare();
        return [.. cores.Steady.Host.Correlation.Store.After(0, 1_000).Alarms.Select(alarm => alarm.Read().RuleId).Distinct()];
    }

    /// <summary>Plays what no release has recorded: hostile batches of a tenant, and a kept alarm with more events than it lists.</summary>
    public void PlayTenantAndKeptAlarm()
    {
        const string Rule = "rules: [{id: kept, version: 1, title: Kept, where: exists host.name, key: [host.name], keep: 1y}]\n";
        var log = ReplayStep.ReadAll(Corpus.PathOf(Corpus.Releases.Last(), "replay", "detection.jsonl.gz")).ToList();
        var first = DomainDescription.Parse(AtLevel(log[1].Text!, _level)).Domain!;
        var shared = first.Nodes.Select(node => node.Role == NodeRole.Edge ? node with { Serves = [DomainTenant.All] } : node);
        using var cores = new CorePair(log[0].Text!, AtLevel(log[1].Text!, _level), Changed);
        cores.BeginEpoch(DomainText.Of(DomainEdit.WithTenants(first, [new(1, "acme")], [.. shared])));
        _cores = cores;
        _time = log.First(step => step.Op == "begin").Time;
        var batch = BatchOf(log.First(step => step.Op == "batch"), out var header);
        VaryBatch(batch, header with { Tenant = 1 });
        VaryBatch(batch, header with { Tenant = 2 });
        Decide(Sign(DecisionKind.Rules, Signers[0], TimeOf(_time += 1_000_000_000), Rule));
        Cut("many events of one alarm", () =>
        {
            for (var i = 0; i < EventsOfKeptAlarm; i++)
            {
                var (next, payload) = _batches.OfLine(header, [.. "one more"u8], _time);
                cores.Order(next, payload);
            }
        });
        _time += 200_000_000;
        Cut("their release", () => { });
        cores.Restart();
    }

    private static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / 100);

    public static PackedBatch BatchOf(ReplayStep step, out BatchHeader header)
    {
        Assert.True(BatchHeader.TryRead(step.Data.AsSpan(0, BatchHeader.Length), out header));
        return new(step.Data.AsMemory(BatchHeader.Length), header.UnpackedLength);
    }

    private void PlayWithVariants(ReplayStep[] cut)
    {
        var begin = cut[0];
        _time = Math.Max(_time, begin.Time - 1_000_000);
        foreach (var step in cut.Where(step => (step.Data?.Length ?? step.Text?.Length) <= MaxMutatedLength).Take(2))
        {
            if (step.Op == "batch") VaryBatch(BatchOf(step, out var header), header);
            if (step.Op == "decide" && SignedText.TryParse(step.Text!, out var decision))
                VaryDecision(decision, wasApplied: begin.Note!.StartsWith("Applied", StringComparison.Ordinal));
        }

        if (_random.Next(16) == 0) Cut("faults and statements", ReportFaults);
        PlayRecorded(cut);
    }

    /// <summary>Orders a decision that no release has recorded, and its variants.</summary>
    private void PlayExample(string kind, string text, string signer)
    {
        var decision = new SignedText(kind, _cores.Domain.Epoch, signer, TimeOf(_time), text, default);
        VaryDecision(decision, wasApplied: true);
        Decide(Sign(kind, decision.Operator, decision.Time, text));
    }

    private void PlayRecorded(ReplayStep[] cut)
    {
        _time = Math.Max(_time, cut[0].Time - 1);
        Cut($"recorded: {cut[0].Note}, after {_input[..Math.Min(_input.Length, 600)]}", () => Array.ForEach(cut, Execute));
    }

    private void Execute(ReplayStep step)
    {
        switch (step.Op)
        {
            case "confirm": _cores.Confirm(step.ToBytes(), _time); break;
            case "fault": _cores.Accuse(step.ToBytes()); break;
            case "batch" when BatchOf(step, out var header) is var batch: _cores.Order(header, [.. batch.Bytes.Span]); break;
            case "decide" when SignedText.TryParse(step.Text!, out var text) && text.Kind == DecisionKind.Domain:
                _cores.Decide(Sign(text.Kind, text.Operator, text.Time, text.Text), _time);
                break;
            case "decide": _cores.Decide(step.ToBytes(), _time); break;
        }
    }

    private void VaryBatch(PackedBatch batch, BatchHeader header)
    {
        void Order(string input, (BatchHeader Header, byte[] Payload) hostile) =>
            Cut($"{input}: {Convert.ToHexString(hostile.Payload)}", () => _cores.Order(hostile.Header, hostile.Payload));
        foreach (var attribute in HostileBatches.AttributesOf(batch).Where(name => Attempt(name) <= AttemptsPerAttribute))
            TrySurrogates(value => Order(attribute, _batches.With(header, batch, attribute, value)));
        for (var i = 0; i < AttemptsPerAttribute && _batches.Retained(header, batch, isHostile: i > 0) is { } retained; i++)
            Order("retained messages", retained);
        if (_random.Next(2) == 0) Order("a mutated batch", _batches.Mutate(header, batch));
    }

    private void VaryDecision(SignedText decision, bool wasApplied)
    {
        var (text, kind) = (decision.Text, decision.Kind == Post.Kind ? decision.Text.Split('\n')[0] : decision.Kind);
        var time = decision.Time.AddTicks(-100_000); // Earlier times leave the recorded decision valid.
        void Order(string variant) => Decide(Sign(decision.Kind, decision.Operator, time = time.AddTicks(2), variant));
        foreach (var (key, range) in wasApplied ? HostileText.ValuesOf(text) : [])
            if (Attempt($"{kind} {key}") == 1) TrySurrogates(value => Order(HostileText.Replace(text, range, value)));
        if (wasApplied) _seen.Add(text);

        // Rare kinds get as many variants as frequent ones.
        var count = (wasApplied ? 12 / Attempt(kind) : 0) + (_random.Next(4) == 0 ? 1 : 0);
        if (count > 0) Detour(Enumerable.Range(0, count).Select(_ => _texts.Mutate(text, _random.Pick(_seen))), Order);
        if (_random.Next(24) == 0) Detour([text], _ => Decide(Sign(decision.Kind, decision.Operator, _random.Pick(ExtremeTimes), text)));
    }

    /// <summary>Orders ever shorter runs of surrogate pairs until one is accepted, and again shifted: any cut splits a pair.</summary>
    private void TrySurrogates(Action<string> order)
    {
        foreach (var isShifted in (bool[])[false, true])
        {
            var head = _cores.FeedHead;
            var lengths = SurrogateLengths.TakeWhile(_ => _cores.FeedHead == head);
            if (!Detour(lengths.Select(length => HostileText.Surrogates(length, isShifted)), order)) return;
        }
    }

    /// <summary>
    /// Orders variants in place of the current cut. If one is accepted, a core restarts and the next cuts follow, because a difference
    /// may show only when the state changes again. Both cores then return, so that the rest of the log stays valid.
    /// </summary>
    private bool Detour(IEnumerable<string> variants, Action<string> order)
    {
        var (checkpoint, head, time) = (_cores.Checkpoint(), _cores.FeedHead, _time);
        foreach (var variant in variants) order(variant);
        if (_cores.FeedHead == head) return false;
        _cores.Restart();
        if (!_returns) return true;
        foreach (var cut in _ahead)
        {
            PlayRecorded(cut);
            _cores.Compare();
        }

        _cores.ReturnTo(checkpoint);
        _time = time;
        return true;
    }

    private int Attempt(string key) => _attempts[key] = _attempts.GetValueOrDefault(key) + 1;

    private void ReportFaults()
    {
        var domain = _cores.Domain;
        var reporters = domain.Replicas.Take(1 + _random.Next(domain.Replicas.Count)).Select(core => core.Id).ToList();
        var kind = NodeFault.WordOf($"{_random.Pick(Enum.GetValues<EvidenceKind>())}");
        var node = _random.Pick(domain.Nodes);
        _cores.Accuse(new NodeFault(_time, domain.Epoch, node.Id, kind, [.. reporters], reporters.Count > 1).ToJson());
        var diverged = new byte[CoreStatement.Length]; // A random digest would never match.
        DivergenceStatement.About(node.Index.Value, lastAlarm: 0).Write(diverged);
        _cores.Confirm(diverged, _time);
        foreach (var stated in Enum.GetValues<StatementKind>().Except([StatementKind.Diverged]))
        {
            var statement = new byte[CoreStatement.Length];
            var subject = _random.Next(4) == 0 ? (ulong)_random.Extreme() : node.Index.Value;
            new CoreStatement(stated, subject, new((ulong)_random.Extreme(), (ulong)_random.Extreme(), 0, 0)).Write(statement);
            _cores.Confirm(statement, _time);
        }

        var wrongTime = new byte[CoreStatement.Length];
        new CoreStatement(StatementKind.WrongTime, 0, default).Write(wrongTime);
        _cores.Confirm(wrongTime, _time);
    }

    private void Decide(byte[] decision) => Cut(Encoding.UTF8.GetString(decision), () => _cores.Decide(decision, _time));

    private void Cut(string input, Action apply)
    {
        _input = input;
        _cores.BeginCut(++_time);
        apply();
        if (_random.Next(2 * CutsPerRestart) == 0) _cores.Restart();
        _cores.EndCut();
        if (_random.Next(2 * CutsPerRestart) == 0) _cores.Restart();
    }

    /// <summary>Signs with the key that the recorder derives from a name.</summary>
    private byte[] Sign(string kind, string signer, DateTimeOffset time, string text)
    {
        var owner = signer.StartsWith("warden/", StringComparison.Ordinal) ? signer
            : signer.Split('/')[kind is Claim.Kind or Post.Kind ? ^1 : 0];
        var secret = SHA256.HashData(Encoding.UTF8.GetBytes($"corpus signature {owner}"));
        using var key = Key.Import(SignatureAlgorithm.Ed25519, secret, KeyBlobFormat.RawPrivateKey);
        var (domain, lines) = (_cores.Domain, text.TrimEnd('\n').Split('\n', 2));
        var signed = kind switch
        {
            Post.Kind => Claim.SignPost(domain, signer, key, time, lines[0], lines[^1]),
            Claim.Kind => Claim.Sign(domain, signer, key, time, text),
            _ when signer == Examples.Playbook => SignedText.SignPrecise(domain, kind, signer, key, time, text, DecisionNotes.None
                .Add(TokenRequestRecord.KeyNote, HashOf(time.ToString("O"))).Add(TokenRequestRecord.RequestNote, HashOf(text))),
            _ => SignedText.SignPrecise(domain, kind, signer, key, time, kind == DecisionKind.Domain ? AtLevel(text, _level) : text),
        };
        return signed.ToBytes();

        static string HashOf(string value) => TokenApi.HashOf(value)[..TokenRequestRecord.HashLength];
    }

    [GeneratedRegex(@"^feature_level: \d+", RegexOptions.Multiline)]
    private static partial Regex Level();
}
