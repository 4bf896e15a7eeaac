using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Simulation;

/// <summary>Signs each statement once for all runs.</summary>
/// <remarks>The marks of starts repeat from seed to seed, and signatures were a third of the time that a seed took.</remarks>
internal sealed class RememberingSigner(DomainDescription domain, NodeIndex self, Key key, Dictionary<string, byte[]> signatures)
    : StatementSigner(domain, self, key)
{
    /// <summary>Signatures that are kept at most; Byzantine replicas sign marks that nobody needs again.</summary>
    public const int Most = 20_000;

    private readonly NodeIndex _self = self;

    public override byte[] Sign(ReadOnlySpan<byte> statement)
    {
        var name = $"{_self.Value} {Convert.ToHexString(statement)}";
        if (signatures.TryGetValue(name, out var signature)) return signature;
        if (signatures.Count == Most) signatures.Clear();
        return signatures[name] = base.Sign(statement);
    }
}

/// <summary>Verifies each signature once for all runs.</summary>
internal sealed class RememberingVerifier(DomainDescription domain) : StatementVerifier(domain)
{
    private readonly Dictionary<string, bool> _verdicts = new(StringComparer.Ordinal);

    public override bool Verify(NodeIndex node, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature)
    {
        var name = $"{node.Value} {Convert.ToHexString(statement)} {Convert.ToHexString(signature)}";
        if (_verdicts.TryGetValue(name, out var verdict)) return verdict;
        if (_verdicts.Count == RememberingSigner.Most) _verdicts.Clear();
        return _verdicts[name] = base.Verify(node, statement, signature);
    }
}
