using System.Text;

namespace Massif.Archive.Sql;

/// <summary>What one scan of the table reads.</summary>
internal sealed class ScanRequest(byte[] bytes)
{
    public ScanRequest(byte[] columns, string[] labels)
        : this([(byte)columns.Length, .. columns, .. Encoding.UTF8.GetBytes(string.Join('\n', labels))])
    {
    }

    public byte[] Bytes => bytes;

    /// <summary>Gets the indexes of the columns in the table.</summary>
    public byte[] Columns => bytes[1..(1 + bytes[0])];

    /// <summary>Gets the names of the labels; empty for all.</summary>
    public string[] Labels => Encoding.UTF8.GetString(bytes.AsSpan(1 + bytes[0])).Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
