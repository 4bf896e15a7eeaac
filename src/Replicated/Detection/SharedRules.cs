using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.RuleFiles;

namespace Massif.Replicated.Detection;

/// <summary>The provider's rules for all tenants but the default one. They compile once, and count per tenant.</summary>
/// <remarks>By its name, this section is restored before that of the tenants.</remarks>
/// <param name="domain">The domain.</param>
/// <param name="initial">The rules of the core's own file, which hold until the provider decides others.</param>
public sealed class SharedRules(DomainDescription domain, RuleSet initial) : IOrderedApplication
{
    // By the shared rules, then by those of a tenant. A core combines each pair once, on whichever thread needs it first.
    private static readonly ConditionalWeakTable<RuleSet, ConditionalWeakTable<RuleSet, CombinedRules>> Combinations = [];

    private (string Text, RuleSet? Rules) _compiled = ("", null);

    /// <inheritdoc />
    public string Name => "shared-rules";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => Decided.Text.Length > 0;

    /// <inheritdoc cref="Correlation.DecidedRules"/>
    public (string Text, long Version) Decided { get; private set; } = ("", 0);

    /// <summary>Gets the rules.</summary>
    public RuleSet Rules => Decided.Text.Length == 0 ? initial.At(Dialects.Of(domain)) : _compiled.Rules!;

    /// <summary>Returns the response of the API.</summary>
    public SharedRulesResponse Describe() => new(Decided.Text, Decided.Version, Convert.ToHexStringLower(Rules.Digest.AsSpan()));

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Decided.Text.Length == 0) return;
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), Decided.Version);
        destination.Advance(sizeof(long));
        Encoding.UTF8.GetBytes(Decided.Text, destination);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        if (state.IsEmpty)
        {
            Decided = ("", 0);
            return;
        }

        var text = Encoding.UTF8.GetString(state[sizeof(long)..]);
        var rules = _compiled.Text == text ? _compiled.Rules : RuleFile.Parse("rules", text, new(), Dialects.Of(domain));
        var version = BinaryPrimitives.ReadInt64LittleEndian(state);
        Replace(rules ?? throw new FormatException("This version cannot read the shared rules."), text, version);
    }

    /// <summary>Returns shared rules with those of a tenant. Thread-safe.</summary>
    internal static CombinedRules Combine(RuleSet shared, RuleSet own) => own.Rules.IsEmpty
        ? new(shared, null)
        : Combinations.GetOrCreateValue(shared).GetValue(own, _ => new(shared.Extend(own, out var error), error));

    /// <summary>Returns the rules that run in a tenant. Decisions ensure that they fit, unless the core's own file has changed.</summary>
    internal RuleSet With(RuleSet own) => Combine(Rules, own).Rules ?? Rules;

    /// <summary>Takes the compiled rules of the previous epoch, for the restore that follows.</summary>
    internal void TakeOver(SharedRules ended) => _compiled = ended._compiled;

    internal void Replace(RuleSet rules, string text, long version)
    {
        _compiled = (text, rules);
        Decided = (text, version);
    }
}

/// <summary>The shared rules with those of a tenant, or why they do not fit together.</summary>
internal sealed record CombinedRules(RuleSet? Rules, string? Error);
