using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>The encoding of a batch as shaped columns. It restores the batch byte for byte, and can only express valid events.</summary>
/// <remarks>
/// It has the head of <see cref="ColumnFormat"/> with another marker, and uses the first two sections.
/// <code>
/// texts    for each shape: varint rows, the <see cref="Template"/>, and the stems of each <see cref="Column"/>
/// numbers  arrays of integers: the shape of each event in the original order, then the rows of each column
/// </code>
/// </remarks>
internal static class ShapedFormat
{
    /// <summary>The first byte. It starts no valid LZ4 block, so earlier releases find no events in such a batch.</summary>
    public const byte Marker = 1;

    /// <summary>The most tokens, slots and time columns in all shapes of a batch. Each costs a reader some objects.</summary>
    public const int WidthMax = 64 * 1024;

    public const ColumnSection Texts = ColumnSection.Shapes, Numbers = ColumnSection.Templates;

    public static int WidthOf(Template template) => Template.FirstToken + template.Tokens + template.Slots.Length;
}

/// <summary>A shape in the two sections, with readers at its first column.</summary>
internal record struct EncodedShape(Template Template, int Rows, ByteReader Texts, ByteReader Numbers);
