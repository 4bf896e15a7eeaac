using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Inputs.Idmef;

/// <summary>Decodes a request body and tells the two IDMEF versions apart.</summary>
internal static class IdmefBody
{
    private static readonly Regex Declared = new(
        """^\s*<\?xml[^>]*encoding\s*=\s*["']([^"']+)""", RegexOptions.NonBacktracking);

    /// <summary>Reads the messages. The encoding is that of the first bytes, the charset, the XML declaration, or else UTF-8.</summary>
    /// <exception cref="FormatException">The body is not IDMEF.</exception>
    /// <exception cref="NotSupportedException">The encoding is unknown.</exception>
    public static IEnumerable<IdmefMessage> Read(ReadOnlySpan<byte> body, string? charset)
    {
        var name = body switch
        {
            [0xFF, 0xFE, ..] or [not 0, 0, ..] => "UTF-16LE",
            [0xFE, 0xFF, ..] or [0, not 0, ..] => "UTF-16BE",
            _ => charset ?? DeclaredIn(body),
        };
        var text = Decode(body, name).TrimStart('\uFEFF');
        return text.AsSpan().TrimStart() switch
        {
            ['<', ..] => IdmefXml.Read(text),
            ['{' or '[', ..] => IdmefJson.Read(text),
            [] => throw new FormatException("the body is empty"),
            _ => throw new FormatException("the body is neither XML nor JSON"),
        };
    }

    // A declaration that is readable as ASCII is not in UTF-16, whatever it claims.
    private static string DeclaredIn(ReadOnlySpan<byte> body)
    {
        var name = Declared.Match(Encoding.Latin1.GetString(body[..Math.Min(body.Length, 200)])).Groups[1].Value;
        return name.Length == 0 || name.StartsWith("utf", StringComparison.OrdinalIgnoreCase) ? "UTF-8" : name;
    }

    private static string Decode(ReadOnlySpan<byte> body, string name)
    {
        try
        {
            var (encoder, decoder) = (EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
            var encoding = CodePagesEncodingProvider.Instance.GetEncoding(name, encoder, decoder);
            return (encoding ?? Encoding.GetEncoding(name, encoder, decoder)).GetString(body);
        }
        catch (DecoderFallbackException error)
        {
            throw new FormatException($"byte {error.Index} is not valid {name}; name the encoding with charset in Content-Type", error);
        }
        catch (ArgumentException error)
        {
            throw new NotSupportedException($"the encoding {name} is not supported; use UTF-8", error);
        }
    }
}
