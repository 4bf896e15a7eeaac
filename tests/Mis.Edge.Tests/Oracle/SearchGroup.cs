using Massif.Cep;
using Massif.Query;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>Some searches, compiled as filters and as rules with the same conditions.</summary>
internal sealed class SearchGroup
{
    private readonly Prediction[] _predictions;
    private readonly List<EventFilter> _filters = [];
    private readonly RuleSet _rules;

    public SearchGroup(Prediction[] predictions)
    {
        _predictions = predictions;
        List<RuleDefinition> rules = [];
        foreach (var search in predictions.Select(one => one.Search))
        {
            Assert.True(UserSearch.TryRead(search, out var condition, out var error), $"{search}: {error}");
            Assert.True(EventFilter.TryParseSearch(condition, out var filter, out error), $"{condition}: {error}");
            _filters.Add(filter);
            rules.Add(new()
            {
                Id = $"r{rules.Count}",
                Version = 1,
                Title = "Search",
                Where = condition,
                Key = ["massif.channel"],
                Threshold = 1,
                WindowSeconds = 60,
                CloseSeconds = 60,
            });
        }

        _rules = RuleSet.Of([.. rules]);
    }

    /// <summary>Describes each search that finds other events than predicted.</summary>
    public IEnumerable<string> Differences(List<SentEvent> sent, StoredEvents stored)
    {
        var matched = stored.MatchedBy(_rules);
        foreach (var (index, prediction) in _predictions.Index())
        {
            var expected = Enumerable.Range(0, sent.Count).Where(number => prediction.Finds(sent[number])).ToHashSet();
            var onColumns = _filters[index].OnColumns();
            (string Engine, IEnumerable<int> Found)[] answers =
            [
                ("rows", stored.InRows(_filters[index])),
                ("a shaped batch", stored.InShapedBatch(onColumns)),
                ("a segment", stored.InSegment(onColumns)),
                ("a rule", matched[index]),
            ];
            var wrong = Array.FindAll(answers, answer => !expected.SetEquals(answer.Found));
            if (wrong.Length == 0) continue;
            var first = expected.Except(wrong[0].Found).Concat(wrong[0].Found.Except(expected)).First();
            yield return $"{prediction.Search} in {string.Join(", ", wrong.Select(answer => answer.Engine))} "
                + $"{(expected.Contains(first) ? "misses" : "finds")} event {first}: {WithoutPadding(sent[first])}";
        }
    }

    private static string WithoutPadding(SentEvent sent) => Writers.JsonLine(sent).Replace("~~", "", StringComparison.Ordinal);
}
