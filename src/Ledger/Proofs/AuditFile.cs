using System.Text;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>An audit report: an HTML page, and a last line with its JSON and the signatures of the cores that computed both.</summary>
/// <param name="Origin">The origin of the ledger.</param>
/// <param name="Page">The page, which ends with a line feed.</param>
/// <param name="Data">The JSON.</param>
/// <param name="Signatures">The signature lines.</param>
public sealed record AuditFile(string Origin, string Page, string Data, IReadOnlyList<NoteSignature> Signatures)
{
    /// <summary>The heading of every page. The title of an incident cannot produce its attribute.</summary>
    public const string Heading = "<h1 id=\"audit\">Audit report";

    private const string Mark = "<!-- massif-audit ";

    /// <summary>Gets the signed text. Its second line is not a number, so it can never pass for a checkpoint.</summary>
    public string Note => $"massif-audit/v1\norigin {Origin}\n{HashOf(Page)}\n{HashOf(Data)}\n";

    /// <summary>Returns whether a file presents itself as an audit report.</summary>
    public static bool Resembles(string file) =>
        file.Contains(Mark, StringComparison.Ordinal) || file.Contains(Heading, StringComparison.Ordinal);

    /// <summary>Reads a file, which may have Windows line endings. It does not check the signatures.</summary>
    /// <exception cref="FormatException">It was changed.</exception>
    public static AuditFile Parse(string file)
    {
        var text = file.Replace("\r\n", "\n", StringComparison.Ordinal).TrimEnd('\n') + "\n";
        var end = text.LastIndexOf(Mark, StringComparison.Ordinal);
        if (end >= 0 && text[end..].Split(' ', 8) is [_, _, var origin, var data, var lines, _, _])
        {
            var signatures = Decode(lines).Split('\n').Take(Checkpoint.SignaturesMax).Select(NoteSignature.Parse).OfType<NoteSignature>();
            var read = new AuditFile(Decode(origin), text[..end], Decode(data), [.. signatures]);
            if (NoteSignature.IsName(read.Origin) && read.ToString() == text) return read;
        }

        throw new FormatException("it is not an audit report, or was changed or truncated after the cores signed it");
    }

    /// <summary>Returns why its signatures do not satisfy a policy; null if they do.</summary>
    public string? Check(Policy policy) => policy.Check("audit report", Origin, Note, Signatures);

    /// <summary>Returns the same for the policy's cores alone, because holders and witnesses do not sign reports.</summary>
    public string? CheckCores(Policy policy)
    {
        var (threshold, keys) = policy.Cores;
        var note = Note;
        var isSigned = keys.Count(key => Signatures.Any(one => key.Verifies(one, note))) >= threshold;
        return isSigned ? null : Check(policy) ?? "too few cores have signed the audit report";
    }

    /// <summary>Returns the contents of the file. The checksum reveals damage to surplus signatures.</summary>
    public override string ToString()
    {
        var lines = string.Join('\n', Signatures);
        return $"{Page}{Mark}{Encode(Origin)} {Encode(Data)} {Encode(lines)} {HashOf(Note + lines)} -->\n";
    }

    private static string HashOf(string text) => Base64Text.Of(Digest.Of(Encoding.UTF8.GetBytes(text)));

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static string Decode(string text) => Encoding.UTF8.GetString(Base64Text.ToBytes(text) ?? []);
}
