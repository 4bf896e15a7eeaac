using System.Globalization;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>Whose signatures make a checkpoint valid (c2sp.org/tlog-policy).</summary>
public sealed class Policy
{
    private const string None = "none";
    private const int DefinitionsMax = 1_024;

    private readonly List<NoteKey> _logs = [];
    private readonly OrderedDictionary<string, NoteKey> _witnesses = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, Group> _groups = new(StringComparer.Ordinal);
    private string? _quorum;

    private Policy()
    {
    }

    /// <summary>Gets the keys of all logs and witnesses.</summary>
    public IEnumerable<NoteKey> Keys => _logs.Concat(_witnesses.Values);

    /// <summary>Gets the keys of the cores, and how many must cosign.</summary>
    internal (int Threshold, IReadOnlyList<NoteKey> Keys) Cores =>
        _groups.TryGetValue(DomainPolicy.CoreGroup, out var group) && group.Members.Length > 0 && group.Members.All(_witnesses.ContainsKey)
            ? (group.Threshold, [.. group.Members.Select(name => _witnesses[name])])
            : throw new FormatException($"the policy has no group {DomainPolicy.CoreGroup} of witnesses");

    /// <summary>Reads a policy.</summary>
    /// <exception cref="FormatException">It is invalid; the message names the line.</exception>
    public static Policy Parse(string text)
    {
        var (policy, number) = (new Policy(), 0);
        foreach (var line in text.Split(["\r\n", "\n", "\r"], StringSplitOptions.None))
        {
            number++;
            var words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (words is [] or [['#', ..], ..]) continue;
            if (policy.Add(words) is { } error) throw new FormatException(Invariant($"line {number}: {error}"));
        }

        if (policy._quorum is null) throw new FormatException("it has no quorum line");
        return policy._logs.Count > 0 ? policy : throw new FormatException("it has no log line");
    }

    /// <summary>Returns why a checkpoint is not valid; null if it is.</summary>
    public string? Check(Checkpoint checkpoint) => Check("checkpoint", checkpoint.Head.Origin, checkpoint.Head.Text, checkpoint.Signatures);

    /// <summary>Returns why a note, which the message calls <paramref name="what"/>, is not valid; null if it is.</summary>
    internal string? Check(string what, string origin, string text, IReadOnlyList<NoteSignature> signatures)
    {
        if (!_logs.Exists(log => log.Name == origin)) return $"the {what} is of the log {origin}, and the policy is for {_logs[0].Name}";
        var signers = new HashSet<NoteKey>();
        foreach (var key in Keys)
        {
            foreach (var signature in signatures.Where(key.IsNamedBy))
            {
                if (!key.Verifies(signature, text)) return $"the signature of {key.Name} on the {what} is invalid";
                signers.Add(key);
            }
        }

        if (!_logs.Exists(log => log.Name == origin && signers.Contains(log)))
            return $"the {what} has no signature by a log key of this policy";
        var met = _witnesses.Where(witness => signers.Contains(witness.Value)).Select(witness => witness.Key).Append(None).ToHashSet();
        foreach (var (name, group) in _groups)
            if (group.Members.Count(met.Contains) >= group.Threshold) met.Add(name);
        if (met.Contains(_quorum!)) return null;
        var ignored = string.Join(", ", _groups.Keys.Where(name => !IsGroup(name)));
        return $"the {what} {Explain(_quorum!, met)}{(ignored.Length > 0 ? $" (unsupported key types never count: {ignored})" : "")}";
    }

    /// <summary>Returns the names of the witnesses that have cosigned a checkpoint.</summary>
    public IEnumerable<string> WitnessesOf(Checkpoint checkpoint) => _witnesses
        .Where(witness => checkpoint.Signatures.Any(signature => witness.Value.Verifies(signature, checkpoint.Head)))
        .Select(witness => witness.Key);

    /// <summary>Returns this policy with the cores of another epoch. It never requires fewer of them.</summary>
    internal Policy WithCores(DomainDescription domain)
    {
        var (next, old) = (DomainPolicy.OfCores(domain, _logs[0].Name), _groups[DomainPolicy.CoreGroup]);
        var cores = next._groups[DomainPolicy.CoreGroup];
        next._groups[DomainPolicy.CoreGroup] = cores with { Threshold = Math.Max(cores.Threshold, old.Threshold) };
        // A core must not stand in for a holder or a group by taking its name.
        if (cores.Members.Except(old.Members).FirstOrDefault(IsDefined) is { } taken)
            throw new FormatException($"the chain has a core {taken}, and the policy uses that name for another signer");
        foreach (var (name, key) in _witnesses.Where(one => !old.Members.Contains(one.Key))) next._witnesses.Add(name, key);
        foreach (var (name, group) in _groups) next._groups.TryAdd(name, group);
        next._quorum = _quorum;
        return next;
    }

    private string Explain(string name, HashSet<string> met)
    {
        if (!IsGroup(name)) return $"lacks the cosignature of {name}";
        var group = _groups[name];
        if (group.Members.FirstOrDefault(member => IsGroup(member) && !met.Contains(member)) is { } inner) return Explain(inner, met);
        var count = group.Members.Count(met.Contains);
        return Invariant($"has {count} of the {group.Threshold} required cosignatures of {name}");
    }

    private string? Add(string[] words)
    {
        if (_logs.Count + _witnesses.Count + _groups.Count == DefinitionsMax) return Invariant($"more than {DefinitionsMax} definitions");
        switch (words)
        {
            case ["log", var text, ..] when words.Length <= 3:
                if (NoteKey.Parse(text) is not { } log) return "the key is not an Ed25519 verifier key";
                if (_logs.Exists(other => other.Key.Equals(log.Key))) return "another log has the same key";
                _logs.Add(log);
                return null;
            case ["witness" or "group", var name, ..] when IsDefined(name):
                return "the name is already defined";
            case ["witness", var name, var text, ..] when words.Length <= 4 && NoteKey.IsUnsupported(text):
                _groups.Add(name, new(1, [])); // Others can refer to it, and it is never met.
                return null;
            case ["witness", var name, var text, ..] when words.Length <= 4:
                if (NoteKey.Parse(text) is not { Type: NoteKeyType.Cosigner } witness) return "the key is not an Ed25519 cosignature key";
                if (_witnesses.Values.Any(other => other.Key.Equals(witness.Key))) return "another witness has the same key";
                _witnesses.Add(name, witness);
                return null;
            case ["group", var name, var threshold, _, ..]:
                return AddGroup(name, threshold, words[3..]);
            case ["quorum", var name]:
                if (_quorum is not null) return "there is more than one quorum";
                _quorum = name;
                return IsDefined(name) ? null : "the quorum is not defined on an earlier line";
            default:
                return "expected log KEY, witness NAME KEY, group NAME THRESHOLD MEMBER..., or quorum NAME";
        }
    }

    private string? AddGroup(string name, string word, string[] members)
    {
        var threshold = word switch
        {
            "all" => members.Length,
            "any" => 1,
            _ => int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0,
        };
        if (threshold < 1 || threshold > members.Length) return Invariant($"the threshold must be all, any, or 1 to {members.Length}");
        if (members.Any(member => member == None || !IsDefined(member))) return "a member is not defined on an earlier line";
        if (members.Except(_groups.Values.SelectMany(group => group.Members)).Count() < members.Length) return "a member is listed twice";
        _groups.Add(name, new(threshold, members));
        return null;
    }

    private bool IsGroup(string name) => _groups.GetValueOrDefault(name) is { Members.Length: > 0 };

    private bool IsDefined(string name) => name == None || _witnesses.ContainsKey(name) || _groups.ContainsKey(name);

    private sealed record Group(int Threshold, string[] Members);
}
