using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Rules;

/// <summary>The current rules and earlier versions, to which an operator can roll back.</summary>
public sealed class EarlierRules(DomainDescription? domain = null)
    : StoredState("earlier-rules", Format, domain?.FeatureLevel), IOrderedApplication
{
    /// <summary>Most versions that are kept.</summary>
    public const int Most = 20;

    /// <summary>Most characters of their texts. Above it the oldest ones go, but not the rules before the last decision.</summary>
    public const int LengthMax = 2 * 1024 * 1024;

    private static readonly StateFormat Format = new StateFormat(Level2Json.RelaxedWithNulls)
        .With<KeptRules>("version text")
        .With<RuleVersion>("number time operator rules changes details");

    // Before the JSON of several versions. Until there are any, the state is the text of the earlier rules, which cannot begin like this.
    private const byte IsList = 1;

    private readonly long _maxLength = (domain?.Tenant ?? DomainTenant.Default).Scale(LengthMax);
    private ImmutableList<KeptRules> _versions = [];
    private string _text = ""; // The earlier rules, from a state without versions.

    /// <summary>Gets the rules before the last decision; empty for those of the nodes' own files, and if there was no decision.</summary>
    public string Text => _versions is [.., var earlier, _] ? earlier.Text : _text;

    /// <summary>Gets the versions that are kept, oldest first; the last one holds. Empty before the first decision.</summary>
    public IReadOnlyList<RuleVersion> Versions =>
    [
        .. _versions.Select(one => one.Version)
            .Select(one => one.Details is null ? one : one with { Changes = [.. one.Details.Select(ReleasedWording.Of)] }),
    ];

    /// <inheritdoc />
    public override bool IsStoredWhenEmpty => true;

    /// <summary>Returns the text of a version, which is empty for the rules of the nodes' own files; null if it is not kept.</summary>
    public string? Find(long number) => _versions.Find(one => one.Version.Number == number)?.Text;

    /// <summary>Gets the texts of the versions, oldest first.</summary>
    internal IEnumerable<string> Texts => _versions.Select(one => one.Text);

    /// <summary>Drops the oldest version.</summary>
    internal void RemoveOldest() => _versions = _versions.RemoveAt(0);

    /// <summary>Drops a version.</summary>
    internal void Remove(long number) => _versions = _versions.RemoveAll(one => one.Version.Number == number);

    /// <summary>Adds a version.</summary>
    /// <param name="before">The rules until now. Their text is empty for those of the nodes' own files.</param>
    /// <param name="next">The new rules.</param>
    /// <param name="history">The history, whose last entry is this decision.</param>
    internal void Add((string Text, RuleSet Rules) before, (string Text, RuleSet Rules) next, IReadOnlyList<PastDecision> history)
    {
        if (_versions.IsEmpty)
        {
            var known = before.Text.Length > 0 ? history.SkipLast(1).LastOrDefault(one => one.Kind == DecisionKind.Rules) : null;
            _versions = [new(VersionOf(known, before.Rules), before.Text)];
        }

        _versions = _versions.Add(new(VersionOf(history[^1], next.Rules), next.Text));
        while (_versions.Count > Most || (_versions.Count > 2 && _versions.Sum(one => (long)one.Text.Length) > _maxLength))
            _versions = _versions.RemoveAt(0);
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_versions.IsEmpty)
        {
            destination.Write(Encoding.UTF8.GetBytes(_text));
            return;
        }

        destination.Write([IsList]);
        Json.Write(destination, _versions);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _versions = state is [IsList, ..] ? json.Read<ImmutableList<KeptRules>>(state[1..]) : [];
        _text = state is [IsList, ..] ? "" : Encoding.UTF8.GetString(state);
    }

    private static RuleVersion VersionOf(PastDecision? decision, RuleSet rules) =>
        new(decision?.Number ?? 0, decision?.Time, decision?.Operator, rules.Rules.Length, decision?.Stored().Changes ?? [])
        {
            Details = decision?.Details,
        };
}

/// <summary>A version with its text.</summary>
/// <param name="Version">What is known of it.</param>
/// <param name="Text">The rules as they were signed; empty for those of the nodes' own files.</param>
internal sealed record KeptRules(RuleVersion Version, string Text);
