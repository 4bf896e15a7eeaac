using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Compares a label with a number, where either can have a fraction or an exponent, as in JSON.</summary>
internal sealed class LabelDecimal(string label, string comparison, Token value) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(label);
    private readonly decimal _limit =
        Parse(Encoding.UTF8.GetBytes(value.Text)) ?? throw new PredicateException(value, $"'{value.Text}' is not a number");

    public override bool ReadsTexts => true;

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override Condition OfHeader() => new Exists(EventField.Attributes);

    public override bool Holds(in EventView view)
    {
        var labels = view.Attributes;
        var number = !labels.Find(_label) ? null : labels.IsNumber ? labels.Number : Parse(labels.Value);
        return comparison switch { "<" => number < _limit, "<=" => number <= _limit, ">" => number > _limit, _ => number >= _limit };
    }

    private static decimal? Parse(ReadOnlySpan<byte> text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;
}
