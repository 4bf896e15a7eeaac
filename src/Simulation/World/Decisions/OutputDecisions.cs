using System.Globalization;
using System.Text;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The operator who defines the outputs of a run, and changes, pauses and removes some of them.</summary>
internal sealed class OutputDecisions(DomainWorld world, Prng prng)
{
    private readonly Dictionary<DateTimeOffset, string> _texts = []; // By the time at which each was signed.
    private readonly List<Choice> _outputs = [];
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);
    private string _text = "";
    private SignedText? _signed;
    private int _changes = world.Domain.Recovery is null ? prng.Below(6) : 0;
    private int _added;

    /// <summary>Gets or sets whether the first output has a condition, which needs lines.</summary>
    public bool BeginsFiltered { get; set; }

    /// <summary>Whether the first output, and most other outputs of events, sort by time.</summary>
    public bool SortsEvents { get; set; }

    /// <summary>Returns the text that was signed at a time.</summary>
    public string TextOf(DateTimeOffset signed) => _texts[signed];

    /// <summary>Returns which text this is, from 1; 0 for no outputs, and null for a text that nobody signed.</summary>
    public int? NumberOf(string text) => text == OutputList.Empty.Text ? 0 : _numbers.TryGetValue(text, out var number) ? number : null;

    /// <summary>Returns the decision that the cores have to order; null while there is none.</summary>
    public SignedText? Next()
    {
        if (_signed is null || IsOrdered)
        {
            if (!Change()) return null;
            _text = Text();
            _numbers.Add(_text, _numbers.Count + 1);
        }
        else if (_signed.Epoch == world.Domain.Epoch)
        {
            return _signed;
        }

        var number = _texts.Count + 1;
        _signed = world.Kit.SignInRun(world.Domain, DecisionKind.Outputs, number, _text);
        _texts.Add(_signed.Time, _signed.Text);
        if (world.Trace.IsRead) world.Trace.Write($"an operator signs the outputs {string.Join(", ", _outputs)}");
        world.Administration.Note(_signed);
        return _signed;
    }

    /// <summary>Returns what is not decided yet; null if nothing is.</summary>
    public string? Missing() =>
        !IsOrdered ? "the outputs are not decided" : _outputs.Exists(output => output.IsPaused) ? "an output is paused" : null;

    private bool IsOrdered => _signed is not null && world.CorrectCores.Any(core => core.Host?.Feed.Outputs.Text == _signed.Text);

    /// <summary>Changes something now and then. When the faults have healed, only paused outputs go on.</summary>
    private bool Change()
    {
        if (_outputs.Count == 0)
        {
            Add(BeginsFiltered ? OutputChecker.Condition : "", "events", prng.Chance(50));
            Add("", world.Plan.HasLines ? "alarms" : "changes", prng.Chance(50));
            return true;
        }

        if (world.HasHealed)
        {
            if (!_outputs.Exists(output => output.IsPaused)) return false;
            for (var i = 0; i < _outputs.Count; i++) _outputs[i] = _outputs[i] with { IsPaused = false };
            return true;
        }

        if (_changes == 0 || prng.OneIn(3)) return false;
        _changes--;
        var at = prng.Below(_outputs.Count);
        switch (prng.Below(5))
        {
            case 0: _outputs[at] = _outputs[at] with { IsPaused = !_outputs[at].IsPaused }; break;
            case 1 when _outputs[at] is { Content: "events", WaitMs: 0 } && world.Plan.HasLines && !world.Plan.Has(FaultKinds.LoseState):
                // A gateway without its state would leave out what its destination has by the earlier condition.
                _outputs[at] = _outputs[at] with { Where = _outputs[at].Where.Length > 0 ? "" : OutputChecker.Condition };
                break;
            case 2 when _outputs.Count > 2: _outputs.RemoveAt(at); break;
            case 3: _outputs[at] = _outputs[at] with { WaitDays = _outputs[at].WaitDays + 1 }; break; // The cores send the same.
            default: Add(world.Plan.HasLines && prng.Chance(50) ? OutputChecker.Condition : "", "events", prng.Chance(50)); break;
        }

        return true;
    }

    private void Add(string where, string content, bool fromBeginning)
    {
        var sorts = SortsEvents && content == "events" && (_added == 0 || prng.Chance(70));
        _outputs.Add(new(++_added, content, where, fromBeginning, IsPaused: false) { WaitMs = sorts ? 100 + prng.Below(1_500) : 0 });
    }

    private string Text()
    {
        var text = new StringBuilder();
        text.AppendLine(CultureInfo.InvariantCulture, $"# Text {_texts.Count + 1}").AppendLine("outputs:");
        foreach (var output in _outputs)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"  - name: output-{output.Number}");
            text.AppendLine(CultureInfo.InvariantCulture, $"    gateway: {world.Gateway!.Name}");
            text.AppendLine(CultureInfo.InvariantCulture, $"    send: {output.Content}");
            if (output.Where.Length > 0) text.AppendLine(CultureInfo.InvariantCulture, $"    where: {output.Where}");
            text.AppendLine(output.FromBeginning ? "    from: beginning" : "    from: now");
            if (output.WaitMs > 0) text.AppendLine(CultureInfo.InvariantCulture, $"    order: time\n    wait: {output.WaitMs}ms");
            if (output.IsPaused) text.AppendLine("    paused: true");
            text.AppendLine(CultureInfo.InvariantCulture, $"    wait_max: {output.WaitDays}d");
            text.AppendLine("    to:").AppendLine("      kind: simulated");
        }

        return text.ToString();
    }

    private sealed record Choice(int Number, string Content, string Where, bool FromBeginning, bool IsPaused)
    {
        public int WaitDays { get; init; } = 30;

        /// <summary>How long its events wait; 0 if it does not sort.</summary>
        public int WaitMs { get; init; }
    }
}
