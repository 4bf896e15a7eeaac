using System.Text;
using Massif.Events;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.Query.Stages;

/// <summary>The comparison operators of expressions. One item of an array is enough to match.</summary>
internal static class Comparisons
{
    public static Operand Create(string name, Operand left, Operand right, StageScope scope) => name switch
    {
        "<" => Ordered(left, right, scope, order => order < 0),
        "<=" => Ordered(left, right, scope, order => order <= 0),
        ">" => Ordered(left, right, scope, order => order > 0),
        ">=" => Ordered(left, right, scope, order => order >= 0),
        "contains" => Pairs(left, right, (x, y, _) => x.Text.Contains(y.Text, StringComparison.Ordinal)),
        "starts_with" => Pairs(left, right, (x, y, _) => x.Text.StartsWith(y.Text, StringComparison.Ordinal)),
        "ends_with" => Pairs(left, right, (x, y, _) => x.Text.EndsWith(y.Text, StringComparison.Ordinal)),
        "like" => Like(left, SqlPatterns.Read(right.FixedText())),
        "matches" => Matches(left, new(right, scope)),
        "listed_in" => Listed(left, right.FixedText(), right.At, scope),
        ":" when SearchTerms.IsFullText(left.Field ?? "") => Like(left, $"*{right.FixedText()}*"),
        ":" when right.FixedText().AsSpan().ContainsAny('*', '?') => Like(left, right.FixedText()),
        _ => Equal(left, right, scope),
    };

    public static Operand Like(Operand left, string pattern)
    {
        var compiled = LikePattern.Parse(pattern, Dialect.Decoded);
        return left.Passes((value, _) => compiled.Matches(Encoding.UTF8.GetBytes(value.Text)));
    }

    /// <summary>Returns a search for the first list with a value. Expiry is judged at the event's time, or else at the search's.</summary>
    public static Func<FieldValue, StageRow, (string List, Indicator Entry)?> IndicatorFinder(string name, int at, StageScope scope)
    {
        if (name != IndicatorList.Any && IndicatorList.CheckName(name) is { } error) throw StageScanner.Error(at, error);
        scope.Lists.Add(name);
        var lists = scope.Context.Lists.Where(list => list.IsSelectedBy(name)).ToList();
        var timeSlot = scope.AddInput((in view, in _) => FieldValue.OfTime(view.WindowTime), FutureTime.WindowFields, at);
        var now = scope.Context.Now ?? 0;
        return (value, row) =>
        {
            var time = Math.Min((row.Slots[timeSlot].IsNull ? now : row.Slots[timeSlot].Integer) / 1_000_000_000, Indicator.Never - 1);
            var text = Encoding.UTF8.GetBytes(value.Text);
            foreach (var list in lists)
                if (time < list.Expires && list.Entries.Find(text, time) is { } entry) return (list.Name, entry);
            return null;
        };
    }

    // A literal means what it means in a filter.
    private static Operand Equal(Operand left, Operand right, StageScope scope)
    {
        var (name, written) = (left.Field ?? "", right.Written ?? right.Literal?.Text);
        if (written is "") return left.Passes((value, _) => value.Text.Length > 0).Negated();
        if (written is null) return Pairs(left, right, (x, y, _) => AreEqual(x, y) || OrderComparisons.IsPadded(y, x));
        if (FieldNames.TryParse(name, out var field) && FieldNames.KindOf(field) == FieldKind.Word && scope.IsOfEvent(name))
        {
            var (words, token) = (FieldTests.WordsOf(field), new Token(TokenKind.Word, written, right.At + 1));
            var word = SearchTerms.Literal(new(FieldKind.Word, IsLabel: false, words), token).Text;
            written = words[TokenValues.Word(token with { Text = word }, name, words)];
        }

        var isVersion = IsValue.IsVersion(name);
        return Pairs(left, right, (x, y, _) => (!isVersion && AreEqual(x, y)) || x.Text == written);

        bool AreEqual(FieldValue x, FieldValue y) => ValueOrder.AreEqual(x, y) || OrderComparisons.IsPadded(x, y)
            || (scope.Context.IsExact && OrderComparisons.AsEpoch(x, y) == 0);
    }

    private static Operand Listed(Operand left, string name, int at, StageScope scope)
    {
        if (scope.Context.FindListed(name) is not ListedTable { Table: var table })
        {
            var find = IndicatorFinder(name, at, scope);
            return left.Passes((value, row) => find(value, row) is not null);
        }

        scope.Tables.Add(name);
        if (left is { Slot: { } slot, Field: { } field }) return left.Passes(new KeyMatcher(table, new(field, slot), scope, at).Has);
        var computed = new KeyComparison("", [], kind: null);
        return left.Passes((value, _) => computed.Find(table, value.Text, isOfWindows: false) is not null);
    }

    private static Operand Matches(Operand left, StagePattern pattern) => left.Passes(pattern.IsMatch);

    private static Operand Ordered(Operand left, Operand right, StageScope scope, Predicate<int> isWanted)
    {
        var reason = scope.Omission($"Comparisons of {left.Field ?? "an expression"} that are false because the types differ");
        var compare = OrderComparisons.Between(left, right, scope);
        var readsEpochs = scope.Context.IsExact && right.Written is not [.., > '9'] && left.Written is not [.., > '9']; // Not 5m.
        return Pairs(left, right, (x, y, row) =>
            (compare(x, y) ?? (readsEpochs ? OrderComparisons.AsEpoch(x, y) : null)) is { } order
                ? isWanted(order) : row.Omit(reason).IsTrue);
    }

    private static Operand Pairs(Operand left, Operand right, Func<FieldValue, FieldValue, StageRow, bool> test)
    {
        if (right.Literal is { IsNull: false } literal) return left.Passes((value, row) => test(value, literal, row));
        return new(
            row =>
            {
                var others = right.Of(row).Items;
                foreach (var one in left.Of(row).Items)
                {
                    row.Pace();
                    foreach (var other in others)
                        if (test(one, other, row)) return FieldValue.Of(true);
                }

                return FieldValue.Of(false);
            },
            left.At);
    }
}
