using System.Text;
using Massif.Compatibility.Tests.Replay;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Replicated;

namespace Massif.Compatibility.Recorder;

internal enum Outcome
{
    Applied,

    /// <summary>Ordered, and then rejected by the applications.</summary>
    Rejected,

    /// <summary>Rejected before ordering.</summary>
    Unordered,
}

/// <summary>Drives a core of the release, and records each input with the release's result.</summary>
internal sealed partial class Scenario : IDisposable
{
    private const long Fraction = 123_456_789; // Agreed time is not in whole seconds.
    private const int CutsPerRestore = 23;

    private readonly ReplayCore _core = new();
    private readonly List<ReplayStep> _steps = [];
    private readonly Dictionary<Outcome, int> _outcomes = [];
    private int _cuts;

    /// <summary>Gets the agreed time of the last cut, in seconds since 1970 UTC.</summary>
    public long Second { get; private set; } = 1_800_000_000;

    /// <summary>Gets how often the release did not do what the scenario meant to record.</summary>
    public int Surprises { get; private set; }

    /// <summary>Gets or sets whether the core is replaced from its checkpoint every few cuts, in the middle of a cut.</summary>
    public bool RestoresOften { get; set; } = true;

    /// <summary>Gets or sets whether signatures have a time with a fraction, or whole seconds as at feature level 1.</summary>
    public bool SignsPrecisely { get; set; } = true;

    public DomainDescription Domain => _core.Core.Domain;

    public CoreHost Host => _core.Core.Host;

    public ReplicatedState State => Host.State;

    public DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(Second);

    public long Time => (Second * 1_000_000_000) + Fraction;

    public void Start(string? rules = null, bool withUsers = true, int level = Fixture.Level)
    {
        Execute(new("rules") { Text = rules ?? Fixture.Rules(Fixture.Rule()) });
        BeginEpoch(Fixture.DomainAt(level));
        if (withUsers) Apply("ann", "people", Fixture.Users);
    }

    public void BeginEpoch(DomainDescription domain) =>
        Execute(new("epoch") { Note = $"epoch {domain.Epoch}", Text = DomainText.Of(domain) });

    /// <summary>Orders the description of the next epoch, and begins that epoch.</summary>
    public void Change(DomainDescription next)
    {
        Apply("ann", "domain", DomainText.Of(next));
        BeginEpoch(next);
        Cut("the first cut of the epoch");
    }

    public void Mark() => Execute(new("mark"));

    /// <summary>Begins an epoch with the state at the last <see cref="Mark"/>.</summary>
    public void Recover(DomainDescription next) => Execute(new("recover") { Note = "a recovery", Text = DomainText.Of(next) });

    public void Restore() => Execute(new("restore") { Note = "restore from a checkpoint" });

    public void Cut(string note, long seconds = 1, Action? inputs = null)
    {
        Second += seconds;
        Execute(new("begin") { Note = note, Time = Time });
        inputs?.Invoke();
        if (++_cuts % CutsPerRestore == 0 && RestoresOften) Execute(new("restore"));
        Execute(new("end"));
    }

    /// <summary>Returns a time relative to the next cut, in the form that decisions use.</summary>
    public string In(long seconds) => $"{DateTimeOffset.FromUnixTimeSeconds(Second + 1 + seconds):yyyy-MM-dd'T'HH:mm:ss'Z'}";

    /// <summary>Signs anything, valid or not, with a clock that is <paramref name="skew"/> seconds ahead of the next cut.</summary>
    public string Sign(string signer, string kind, string text, long skew = 0, string? key = null, DomainDescription? domain = null)
    {
        domain ??= Domain;
        var (secret, time) = (Fixture.KeysOf(key ?? signer.Split('/')[0]).Signature, DateTimeOffset.FromUnixTimeSeconds(Second + 1 + skew));
        var signed = SignsPrecisely && domain.FeatureLevel > FeatureLevels.Level1
            ? SignedText.SignPrecise(domain, kind, signer, secret, time, text)
            : SignedText.Sign(domain, kind, signer, secret, time, text);
        return signed.ToString();
    }

    public string Apply(string signer, string kind, string text, long skew = 0) => Submit(Sign(signer, kind, text, skew), Outcome.Applied);

    public string Reject(string signer, string kind, string text, long skew = 0) =>
        Submit(Sign(signer, kind, text, skew), Outcome.Rejected);

    /// <summary>Orders a decision if the release allows that, as a Byzantine leader could: without the checks of the API.</summary>
    public string Submit(string decision, Outcome? wanted = null, Action? inputs = null)
    {
        var (bytes, outcome) = (Encoding.UTF8.GetBytes(decision), Outcome.Unordered);
        var signed = decision.LastIndexOf("# signed:", StringComparison.Ordinal) is >= 0 and var at ? decision[at..] : "";
        var note = $"{string.Join(' ', signed.Split(' ').Skip(2).Take(4))}: {decision[..Math.Min(160, decision.Length - signed.Length)]}";
        note = note.ReplaceLineEndings(" | ");
        var first = _steps.Count;
        if (_core.Core.MayOrder(bytes))
        {
            Cut(note, 1, () =>
            {
                inputs?.Invoke();
                var isClaim = SignedText.TryParse(decision, out var text) && Claim.Is(text, Domain);
                var history = State.Of(text!).History;
                var (before, rejections) = (history.Decisions.LastOrDefault()?.Number, RejectedClaims);
                Execute(new("decide") { Time = Time, Text = decision });
                var isRejected = isClaim ? RejectedClaims > rejections : history.Decisions.LastOrDefault()?.Number == before;
                outcome = isRejected ? Outcome.Rejected : Outcome.Applied;
            });
        }
        else
        {
            Execute(new("offer") { Text = decision });
        }

        _steps[first] = _steps[first] with { Note = $"{outcome}: {note}" };
        _outcomes[outcome] = _outcomes.GetValueOrDefault(outcome) + 1;
        if (outcome != (wanted ?? outcome)) Expect(false, $"{wanted}, but it is {outcome} ({Reason(decision)}): {note}");
        return decision;
    }

    public void Offer(string note, byte[] bytes) => Execute(new("offer") { Note = note, Data = bytes });

    /// <summary>Checks that the scenario reaches the case that it is meant to record.</summary>
    public void Expect(bool condition, string what)
    {
        if (condition) return;
        Surprises++;
        Console.Error.WriteLine($"Expected {what}");
    }

    public void Save(string path)
    {
        ReplayStep.WriteAll(path, _steps);
        var outcomes = string.Join(", ", _outcomes.OrderBy(one => one.Key).Select(one => $"{one.Value} {one.Key}"));
        Console.WriteLine($"{Path.GetFileName(path)}: {_cuts} cuts, {Host.Correlation.Store.Alarms} alarms; decisions: {outcomes}");
    }

    public void Dispose() => _core.Dispose();

    private string? Reason(string decision) =>
        SignedText.TryParse(decision, out var text) ? State.Of(text).Decisions.Admit(text, Time)?.Message : null;

    private void Execute(ReplayStep step) => _steps.Add(step with { Expected = _core.Execute(step) });
}
