using System.Text;

namespace Massif.Cep.Stages;

/// <summary>A regular expression in a stage. It reads the beginning of a long text, and counts that.</summary>
internal sealed class StagePattern(Operand pattern, StageScope scope)
{
    private const int LengthMax = 8_192;

    // Each further match may read all the rest of the text. In the worst case this is a few seconds; real texts take a small part of it.
    private const long MaxReplaceSteps = 1L << 30;

    private readonly Pattern _expression = scope.Expression(pattern.FixedText(), pattern.At);
    private readonly int _cut = scope.Omission("Texts of which a regular expression read only the first 8,192 characters");

    public IEnumerable<string> GroupNames => _expression.GroupNames.Where(name => !char.IsAsciiDigit(name[0]));

    public bool IsMatch(FieldValue value, StageRow row) => _expression.IsMatch(Beginning(value.Text, row));

    public PatternMatch? Match(FieldValue value, StageRow row) => _expression.Match(Beginning(value.Text, row));

    /// <summary>Replaces each match. <c>\1</c> and <c>$1</c> stand for a group. Null if that is too long or too costly.</summary>
    public string? Replace(FieldValue value, string replacement, StageRow row)
    {
        var (text, result, end) = (value.Text, new StringBuilder(), 0);
        var steps = 0L;
        for (var match = Match(value, row); match is not null; end = match.Index + match.Length, match = match.Next())
        {
            row.Pace();
            steps += (long)_expression.CaptureStepsPerChar * (Math.Min(text.Length, LengthMax) - end);
            if (steps > MaxReplaceSteps) return null;
            result.Append(text, end, match.Index - end);
            for (var at = 0; at < replacement.Length; at++)
            {
                var isGroup = replacement.AsSpan(at) is ['\\' or '$', >= '0' and <= '9', ..];
                result.Append(isGroup ? match.Group(replacement[++at] - '0').AsSpan() : replacement.AsSpan(at, 1));
                if (result.Length > FunctionCall.LengthMax) return null;
            }
        }

        return result.Append(text, end, text.Length - end).ToString();
    }

    private string Beginning(string text, StageRow row)
    {
        row.Pace();
        if (text.Length <= LengthMax) return text;
        row.Omit(_cut);
        return text[..LengthMax];
    }
}
