using System.Globalization;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Simulation;

/// <summary>The operator who changes a text of the domain now and then: the rules, or the people.</summary>
internal sealed class TextDecisions(DomainWorld world, Prng prng, string kind, string suffix = "")
{
    // By number. The first is what holds before any decision.
    private readonly List<string> _names = [kind == DecisionKind.Rules ? NameOf(DomainKit.Rules) : PeopleList.Empty.Text];
    private int _changes = 1 + prng.Below(4);
    private int _required; // The number of the last text that must be decided, even after the faults have healed.
    private int _signatures;
    private string _text = "";
    private SignedText? _signed;

    /// <summary>Returns which text a replica has, in the order in which they were decided; −1 if nobody decided it.</summary>
    public int NumberOf(CoreProcess core) =>
        _names.IndexOf(kind == DecisionKind.Rules ? NameOf(core.Host!.Correlation.Rules) : core.Host!.People.List.Text);

    /// <summary>Gets whether the text that <see cref="RequireAnother"/> asked for is decided.</summary>
    public bool HasRequired => _required == 0 || world.CorrectCores.Any(core => core.Host is not null && NumberOf(core) >= _required);

    /// <summary>Makes sure that a text is decided that has not been signed yet.</summary>
    public void RequireAnother() => _required = _names.Count;

    /// <summary>Returns the decision that the cores have to order; null while there is none.</summary>
    public SignedText? Next()
    {
        if (_signed is null || IsOrdered)
        {
            if (_names.Count > _required && (_changes <= 0 || world.HasHealed || prng.OneIn(3))) return null;
            _changes--;
            _text = Text(kind, _names.Count) + suffix;
            _names.Add(kind == DecisionKind.Rules ? NameOf(RuleFile.Parse("rules", _text, new())!) : _text);
        }
        else if (_signed.Epoch == world.Domain.Epoch)
        {
            return _signed;
        }

        _signed = world.Kit.SignInRun(world.Domain, kind, ++_signatures, _text);
        world.Administration.Note(_signed);
        if (world.Trace.IsRead) world.Trace.Write($"an operator signs {kind} {_names.Count - 1}");
        return _signed;
    }

    /// <summary>Returns what is not decided yet; null if nothing is.</summary>
    public string? Missing() => HasRequired && (_signed is null || IsOrdered) ? null : $"{kind} {_names.Count - 1} are not decided";

    /// <summary>Returns rules or people with a number of their own.</summary>
    public static string Text(string kind, int number) => kind == DecisionKind.Rules
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"""
            rules:
              - id: ssh-bruteforce
                version: {number + 1}
                title: Failed logins from one address
                severity: high
                where: event.category == authentication and event.action == login and event.outcome == failure
                key: [source.ip]
                threshold: {3 + (number % 4)}
                window_seconds: 10
                close_seconds: 1

            """)
        : string.Create(CultureInfo.InvariantCulture, $"people:\n  - name: person-{number}\n    role: viewer\n");

    private bool IsOrdered => world.CorrectCores.Any(core => core.Host is not null && NumberOf(core) == _names.Count - 1);

    private static string NameOf(RuleSet rules) => Convert.ToHexString(rules.Digest.AsSpan());
}
