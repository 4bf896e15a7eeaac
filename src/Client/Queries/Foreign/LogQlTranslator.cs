using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Query;
using static Massif.Client.Queries.Foreign.ForeignScanner;

namespace Massif.Client.Queries.Foreign;

/// <summary>Translates the log queries of LogQL, and its sums of <c>count_over_time</c> and <c>rate</c>.</summary>
internal sealed partial class LogQlTranslator(string typed)
{
    private const string Line = "event.original";

    private readonly ForeignScanner _input = new(typed, "\"'`") { At = 0 };
    private readonly List<Clause> _filter = [];

    /// <summary>Returns the query in Massif's syntax.</summary>
    /// <exception cref="UntranslatedException">A part has no translation.</exception>
    public string Translate()
    {
        var stages = "";
        if (_input.Take("{")) ReadLogQuery();
        else stages = ReadMetricQuery();
        if (!_input.IsAtEnd) throw _input.Untranslated();
        return (_filter.Count > 0 ? Clause.All(_filter).Text : "*") + stages;
    }

    // A missing label is empty, and an expression must match all of it.
    private static Clause MatchesWhole(string label, string expression, UntranslatedException invalid)
    {
        var exists = Clause.Exists(label, isInFilter: true);
        if (expression == ".+") return exists;
        var whole = $"^(?:{expression})$";
        var pattern = Pattern.Compile(whole, out _) ?? throw invalid;
        var test = Clause.Matches(label, whole);
        return pattern.Match("") is null ? test : Clause.Any(test, exists.Negated());
    }

    private string ReadMetricQuery()
    {
        var at = _input.At;
        if (_input.TakeAny("count_over_time", "rate") is { } alone)
            throw new UntranslatedException(at, $"Massif has no streams, so {alone} has a translation only within sum by (LABEL) (...)");
        _input.Require("sum");
        var groups = TakeGroups();
        _input.Require("(");
        var function = _input.TakeAny("count_over_time", "rate") ?? throw _input.Untranslated();
        _input.Require("(");
        _input.Require("{");
        ReadLogQuery();
        var rangeAt = _input.At;
        var range = _input.Take(Range()) ?? throw _input.Untranslated();
        ReadPipeline();
        _input.Require(")");
        _input.Require(")");
        groups ??= TakeGroups();

        var span = range.Groups["span"];
        var stages = $" | timechart {(span.Success ? $"span={span.Value} " : "")}count() as count{groups}";
        var column = "count";
        if (function == "rate")
        {
            if (!span.Success) throw _input.Untranslated(rangeAt);
            column = "rate";
            stages += string.Create(CultureInfo.InvariantCulture, $" | eval rate = count / {SecondsOf(span.Value)}");
        }

        return TakeComparison() is { } comparison ? $"{stages} | where {column} {comparison} {_input.Require(Number())}" : stages;
    }

    private static long SecondsOf(string span) => long.Parse(span[..^1], CultureInfo.InvariantCulture) * span[^1] switch
    {
        's' => 1,
        'm' => 60,
        'h' => 3_600,
        'd' => 86_400,
        _ => 604_800,
    };

    private string? TakeComparison() => _input.TakeAny("==", "!=", "<=", ">=", "<", ">");

    private string? TakeGroups()
    {
        if (!_input.Take("by")) return null;
        _input.Require("(");
        var labels = _input.List(() => _input.Require(Label()));
        _input.Require(")");
        return $" by {string.Join(", ", labels)}";
    }

    private void ReadLogQuery()
    {
        _filter.AddRange(_input.List(ReadLabelTest));
        _input.Require("}");
        ReadPipeline();
    }

    private void ReadPipeline()
    {
        while (_input.TakeAny("|=", "!=", "|~", "!~", "|") is { } symbol)
        {
            if (symbol != "|") ReadLineFilter(symbol);
            else if (_input.Take(Parser()) is null) _filter.Add(ReadLabelFilter());
        }
    }

    private void ReadLineFilter(string symbol)
    {
        List<string> texts = [_input.Text()];
        while (_input.Take("or")) texts.Add(_input.Text());
        if (symbol == "|=" && texts is [""]) return; // Grafana's query builder begins with this.
        var tests = texts.ConvertAll(text => symbol[1] == '~' ? Clause.Matches(Line, text) : new($"{Line} contains {Quote(text)}"));
        var any = Clause.Any(tests);
        _filter.Add(symbol[0] == '!' ? any.Negated() : any);
    }

    private Clause ReadLabelFilter()
    {
        List<Clause> alternatives = [];
        do
        {
            List<Clause> tests = [ReadLabelTest()];
            while (_input.TakeAny("and", ",") is not null) tests.Add(ReadLabelTest());
            alternatives.Add(Clause.All(tests));
        }
        while (_input.Take("or"));
        return Clause.Any(alternatives);
    }

    private Clause ReadLabelTest()
    {
        var at = _input.At;
        var label = _input.Require(Label());
        var symbol = _input.TakeAny("=~", "!~") ?? TakeComparison() ?? _input.TakeAny("=") ?? throw _input.Untranslated(at);
        if (label.StartsWith("__", StringComparison.Ordinal)) throw _input.Untranslated(at);
        var invalid = _input.Untranslated();
        var exists = Clause.Exists(label, isInFilter: true);
        if (_input.TakeText() is not { } text)
        {
            var comparison = new Clause($"{label} {(symbol == "=" ? "==" : symbol)} {_input.Require(Number())}");
            return symbol == "!=" ? Clause.All(exists, comparison) : comparison;
        }

        var test = symbol switch
        {
            "=~" or "!~" => MatchesWhole(label, text, invalid),
            "=" or "!=" => text.Length == 0 ? exists.Negated() : new($"{label} == {Quote(text)}"),
            _ => throw invalid,
        };
        return symbol[0] != '!' ? test : text.Length == 0 ? exists : test.Negated();
    }

    [GeneratedRegex(@"\G[A-Za-z_]\w*")]
    private static partial Regex Label();

    [GeneratedRegex(@"\G-?[0-9]+(\.[0-9]+)?(?![\w.])")]
    private static partial Regex Number();

    [GeneratedRegex(@"\G\[\s*((?<span>[0-9]{1,6}[smhdw])|\$__(auto|interval))\s*\]")]
    private static partial Regex Range();

    // The edge has parsed these formats already, and Massif keeps no errors of parsers.
    [GeneratedRegex("""\G(json|logfmt|__error__\s*=\s*(""|``))(?=\s*([|\[)]|![=~]|$))""")]
    private static partial Regex Parser();
}
