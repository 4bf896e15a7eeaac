using System.Globalization;
using System.Text;

namespace Massif.Configuration;

/// <summary>A text of whole lines, with numbers in the invariant culture.</summary>
public sealed class Lines
{
    private readonly StringBuilder _text = new();

    /// <summary>Appends a line.</summary>
    public void Add(FormattableString line) => _text.Append(line.ToString(CultureInfo.InvariantCulture)).Append('\n');

    /// <inheritdoc />
    public override string ToString() => _text.ToString();
}
