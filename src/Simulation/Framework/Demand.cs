using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace Massif.Simulation;

/// <summary>Ends a run when a promise is broken.</summary>
internal static class Demand
{
    /// <summary>Throws when a promise does not hold; the text of what was seen is made only then.</summary>
    /// <exception cref="PropertyViolationException">The promise does not hold.</exception>
    public static void That(bool holds, string property, [InterpolatedStringHandlerArgument(nameof(holds))] ref TextWhenBroken seen)
    {
        if (!holds) throw new PropertyViolationException(property, seen.Text());
    }

    /// <summary>A text that is made only when a promise is broken.</summary>
    [InterpolatedStringHandler]
    public ref struct TextWhenBroken(int literalLength, int formattedCount, bool holds, out bool isNeeded)
    {
        private readonly StringBuilder? _text = (isNeeded = !holds) ? new(literalLength + (16 * formattedCount)) : null;

        public readonly void AppendLiteral(string text) => _text!.Append(text);

        public readonly void AppendFormatted<T>(T value) => _text!.Append(CultureInfo.InvariantCulture, $"{value}");

        public readonly void AppendFormatted<T>(T value, string format) where T : IFormattable =>
            _text!.Append(value.ToString(format, CultureInfo.InvariantCulture));

        public readonly string Text() => _text!.ToString();
    }
}
