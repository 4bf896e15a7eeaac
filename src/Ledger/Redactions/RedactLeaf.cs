using System.Text;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>A leaf of the kind <see cref="LeafKind.Redact"/>. Like a seal, it has the count and the root of a tree of items.</summary>
/// <param name="Index">The index of the leaf.</param>
/// <param name="Leaf">The leaf.</param>
public sealed record RedactLeaf(long Index, Leaf Leaf)
{
    /// <summary>Gets the index of the decision's entry.</summary>
    public long Erasure => Leaf.NumberAt(0);

    /// <summary>Gets the index of the previous leaf of this kind, so that a reader need not scan for it; null for the first.</summary>
    public long? Previous => Leaf.NumberAt(3) is >= 0 and var index ? index : null;

    /// <summary>Gets the number of the tenant.</summary>
    public ushort Tenant => (ushort)Leaf.NumberAt(4);

    /// <summary>Returns the fields of a leaf whose body has the <see cref="Redaction.Line"/> of each redaction.</summary>
    public static IReadOnlyList<string> FieldsOf(long erasure, long? previous, DomainTenant tenant, ReadOnlySpan<byte> body)
    {
        var link = previous is null ? "-" : Invariant($"{previous}");
        return Leaf.FieldsOf(tenant.Name, [.. Seal.FieldsOf((ulong)erasure, body), link, Invariant($"{tenant.Number}")]);
    }

    /// <summary>Returns the redactions in its verified body.</summary>
    /// <exception cref="FormatException">A line is malformed.</exception>
    public IReadOnlyList<Redaction> Read(ReadOnlySpan<byte> body) =>
    [
        .. Encoding.ASCII.GetString(body).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => Redaction.Parse(line + "\n") ?? throw new FormatException("a line of the redaction is malformed"))
            .Select(one => one with { Tenant = Tenant, TenantName = Leaf.Tenant, Erasure = Erasure, Leaf = Index })
            .Select(one => one with { AgreedAt = Leaf.Position }),
    ];
}
