using System.Text;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Events.Terms;

namespace Massif.Query;

/// <summary>True if the line of an event or any of its values passes a test, also after decoding escapes.</summary>
internal sealed class AnyValuePasses : Condition
{
    private const int ValueSteps = 8; // For going to the next value, and formatting it.
    private const int ValueBytesMin = 6; // Of a label with its name.

    private readonly TextTest _test, _decodedTest;
    private readonly ValueNeedles _needles;

    /// <summary>Creates the condition.</summary>
    /// <param name="test">The test.</param>
    /// <param name="literal">Text that each passing value contains in some case; empty if none is known.</param>
    public AnyValuePasses(TextTest test, string literal = "")
    {
        _needles = NeedlesOf(test, literal);
        _test = test;
        _decodedTest = _needles.AreSufficient ? test : new Unescaped(test);
    }

    public override bool ReadsTexts => true;

    public override Needles? Needles => Needles.Of(ConditionField.AllValues, [.. _needles.Texts]);

    public override T Translate<T>(IFilterTranslator<T> translator) =>
        translator.OtherWith(() => _test is ContainsAddress ? _test.Terms : TermQuery.ContainingAny(_needles.Texts));

    public override ColumnFilter OnColumns()
    {
        var plain = _test.Literals.Select(group => Array.ConvertAll(group, LongestPlainRun));
        var needles = _needles with { Further = [.. plain.Where(group => Array.TrueForAll(group, text => text.Length > 0))] };
        return ColumnFilter.InAnyValue(needles, (text, mayHaveEscapes) => TestFor(mayHaveEscapes).Holds(text));
    }

    public override bool Holds(in EventView view)
    {
        var values = new EventValues(view, stackalloc byte[EventValues.BufferBytes]);
        while (values.MoveNext())
            if (TestFor(values.MayHaveEscapes).Holds(values.Current)) return true;
        return false;
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        var values = new EventValues(view, stackalloc byte[EventValues.BufferBytes]);
        while (fuel.TrySpend(ValueSteps) && values.MoveNext())
            if (TestFor(values.MayHaveEscapes).Holds(values.Current, fuel)) return true;
        return false;
    }

    public override long Steps(int eventBytes) =>
        _decodedTest.Steps(eventBytes) + (eventBytes / ValueBytesMin * (ValueSteps + _decodedTest.Steps(0)));

    // Only plain characters are in the stored text as they are in the decoded one.
    private static ValueNeedles NeedlesOf(TextTest test, string literal)
    {
        byte[][] plain = [.. test.Needles.Select(LongestPlainRun)];
        var isWhole = plain.Length > 0 && plain.Zip(test.Needles).All(pair => pair.First.Length == pair.Second.Length);
        if (isWhole && test.NeedlesSuffice && Array.TrueForAll(plain, needle => needle.Length > 0)) return new(plain, AreSufficient: true);
        var letter = literal.EnumerateRunes().FirstOrDefault(one => !one.IsAscii);
        if (letter != default && plain is [{ Length: < Query.Needles.LengthMin }])
        {
            var cases = CaseFolding.CasesOf(letter).Select(one => Encoding.UTF8.GetBytes(one.ToString()));
            return new([.. cases, .. Escapes.OfOtherScripts], AreSufficient: false);
        }

        return new(Array.Exists(plain, needle => needle.Length == 0) ? [] : plain, AreSufficient: false);
    }

    private static byte[] LongestPlainRun(byte[] needle)
    {
        ReadOnlySpan<byte> rest = needle, longest = [];
        while (!rest.IsEmpty)
        {
            var length = rest.IndexOfAnyExcept(Escapes.Plain) is >= 0 and var end ? end : rest.Length;
            if (length > longest.Length) longest = rest[..length];
            rest = rest[Math.Min(length + 1, rest.Length)..];
        }

        return longest.ToArray();
    }

    private TextTest TestFor(bool mayHaveEscapes) => mayHaveEscapes ? _decodedTest : _test;
}
