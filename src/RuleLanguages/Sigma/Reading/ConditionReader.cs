using System.Text.RegularExpressions;
using Massif.Query;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>Reads the condition of a rule, such as <c>selection and not 1 of filter_*</c> (Sigma 2.1, section Condition).</summary>
internal sealed partial class ConditionReader
{
    private const int DepthMax = 50;

    private readonly string _prefix;
    private readonly IReadOnlyDictionary<string, Expression> _parts;
    private readonly List<string> _words;
    private int _at, _depth;

    private ConditionReader(string text, IReadOnlyDictionary<string, Expression> parts, string prefix)
    {
        (_parts, _prefix) = (parts, prefix);
        _words = [.. Word().Matches(text).Select(match => match.Value)];
    }

    /// <summary>Reads a condition.</summary>
    /// <param name="text">The condition.</param>
    /// <param name="parts">The parts of the rule by their names.</param>
    /// <param name="prefix">What the names in the result begin with.</param>
    public static Expression Read(string text, IReadOnlyDictionary<string, Expression> parts, string prefix = "")
    {
        if (text.Contains('|', StringComparison.Ordinal))
            throw new SigmaException("Sigma 1 aggregations are not supported; write a correlation rule instead");
        var reader = new ConditionReader(text, parts, prefix);
        var read = reader.Any();
        return reader._at == reader._words.Count ? read : throw reader.Expected("'and', 'or' or the end");
    }

    private Expression Any()
    {
        var parts = new List<Expression>();
        do parts.Add(All());
        while (TryTake("or"));
        return parts.Count == 1 ? parts[0] : new AnyOf(parts);
    }

    private Expression All()
    {
        var parts = new List<Expression>();
        do parts.Add(Part());
        while (TryTake("and"));
        return parts.Count == 1 ? parts[0] : new AllOf(parts);
    }

    private Expression Part()
    {
        if (++_depth > DepthMax) throw new SigmaException($"the condition has more than {DepthMax} nested levels");
        var part = Nested();
        _depth--;
        return part;
    }

    private Expression Nested()
    {
        if (TryTake("not")) return new Not(Part());
        if (TryTake("("))
        {
            var inner = Any();
            return TryTake(")") ? inner : throw Expected("')'");
        }

        if (_at + 1 < _words.Count && Is(_at + 1, "of")) return Some();
        if (_at == _words.Count || _words[_at] is ")") throw Expected("a search identifier");
        var name = _words[_at];
        if (!_parts.TryGetValue(name, out var part))
            throw new SigmaException($"the condition uses the undefined search identifier '{name}'");
        _at++;
        return new Named(_prefix + name, part);
    }

    /// <summary>Reads <c>1 of selection_*</c> and <c>all of them</c>. Parts that begin with _ are not among "them".</summary>
    private Expression Some()
    {
        var (count, pattern) = (_words[_at], _at + 2 < _words.Count ? _words[_at + 2] : throw Expected("names after 'of'"));
        _at += 3;
        var isAll = count.Equals("all", StringComparison.OrdinalIgnoreCase);
        if (!isAll && !count.Equals("any", StringComparison.OrdinalIgnoreCase) && count != "1")
            throw new SigmaException($"'{count} of' is not supported; use '1 of', 'any of' or 'all of'");
        var wanted = pattern.Equals("them", StringComparison.OrdinalIgnoreCase) ? "*" : pattern;
        var expression = Pattern.Compile($"^{Regex.Escape(wanted).Replace("\\*", ".*", StringComparison.Ordinal)}$", out _)
            ?? throw new SigmaException($"the name after '{count} of' is too long");
        var chosen = _parts
            .Where(part => part.Key.StartsWith('_') == wanted.StartsWith('_'))
            .Where(part => expression.IsMatch(part.Key))
            .Select(Expression (part) => new Named(_prefix + part.Key, part.Value))
            .ToList();
        if (chosen.Count == 0) throw new SigmaException($"no search identifier matches '{pattern}'");
        return isAll ? new AllOf(chosen) : new AnyOf(chosen);
    }

    private bool Is(int at, string word) => _words[at].Equals(word, StringComparison.OrdinalIgnoreCase);

    private bool TryTake(string word)
    {
        if (_at == _words.Count || !Is(_at, word)) return false;
        _at++;
        return true;
    }

    private SigmaException Expected(string what) =>
        new($"expected {what} in the condition, but found {(_at < _words.Count ? $"'{_words[_at]}'" : "the end")}");

    [GeneratedRegex(@"[()]|[^\s()]+")]
    private static partial Regex Word();
}
