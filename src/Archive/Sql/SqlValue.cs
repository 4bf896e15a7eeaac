using System.Collections;
using System.Data.Common;
using System.Globalization;
using System.Text;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>Writes the values of any query as tokens of JSON.</summary>
internal static class SqlValue
{
    /// <summary>Writes the properties of the current row, and the end of its object.</summary>
    /// <exception cref="SearchException">A value is too long.</exception>
    public static void WriteRow(BinaryWriter output, DbDataReader row)
    {
        for (var column = 0; column < row.FieldCount; column++)
        {
            Write(output, SqlToken.Name, row.GetName(column));
            Write(output, row.IsDBNull(column) ? null : row.GetValue(column));
        }

        output.WriteToken(SqlToken.EndObject);
    }

    private static void Write(BinaryWriter output, object? value)
    {
        switch (value)
        {
            case null: Write(output, SqlToken.Literal, "null"); break;
            case bool truth: Write(output, SqlToken.Literal, truth ? "true" : "false"); break;
            case double number when !double.IsFinite(number): Write(output, null); break;
            case double number:
                output.WriteToken(SqlToken.Double);
                output.WriteText(BitConverter.GetBytes(number));
                break;
            case float number when !float.IsFinite(number): Write(output, null); break;
            case string text: Write(output, SqlToken.Text, text); break;
            case DateTime time: Write(output, time.ToString("yyyy-MM-ddTHH:mm:ss.FFFFFFFZ", CultureInfo.InvariantCulture)); break;
            case IDictionary map:
                output.WriteToken(SqlToken.StartObject);
                foreach (DictionaryEntry entry in map)
                {
                    Write(output, SqlToken.Name, Convert.ToString(entry.Key, CultureInfo.InvariantCulture) ?? "");
                    Write(output, entry.Value);
                }

                output.WriteToken(SqlToken.EndObject);
                break;
            case Stream bytes: Write(output, $"{bytes.Length} bytes"); break;
            case IEnumerable list:
                output.WriteToken(SqlToken.StartArray);
                foreach (var item in list) Write(output, item);
                output.WriteToken(SqlToken.EndArray);
                break;
            case IFormattable number when IsNumber(value):
                Write(output, SqlToken.Literal, number.ToString(null, CultureInfo.InvariantCulture));
                break;
            default: Write(output, Convert.ToString(value, CultureInfo.InvariantCulture)); break;
        }
    }

    // Whatever can fail comes before the token, so that an error never follows half a value.
    private static void Write(BinaryWriter output, SqlToken token, string text)
    {
        if (Encoding.UTF8.GetByteCount(text) > SqlWire.MaxTextBytes) throw new SearchException(SqlWire.TooLarge);
        var bytes = Encoding.UTF8.GetBytes(text);
        output.WriteToken(token);
        output.WriteText(bytes);
    }

    private static bool IsNumber(object value) => value is sbyte or byte or short or ushort or int or uint or long or ulong or float
        or decimal or System.Numerics.BigInteger;
}
