using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Groups the parts of a rule file into the decisions that upload them.</summary>
internal static class RuleUploads
{
    /// <summary>Longest signed text, in characters: the rest of the decision needs room too.</summary>
    public const int MaxTextLength = SignedText.BytesMax - 4096;

    /// <summary>Returns the texts of the decisions for the parts that the decided rules lack. Fails if they are too large.</summary>
    public static List<string> Create(string decided, IEnumerable<RuleFilePart> parts)
    {
        var uploads = new List<string>();
        var text = new StringBuilder();
        var count = 0;
        var plainLength = 0;
        foreach (var part in parts.ExceptBy(RulePartList.HashesIn(decided), part => part.Hash))
        {
            var line = Compress(part);
            if (count == RulePartApi.MaxUploadParts || text.Length + line.Length > MaxTextLength
                || plainLength + part.Text.Length > RulePartApi.MaxUploadLength) Finish();
            text.Append(line);
            count++;
            plainLength += part.Text.Length;
        }

        if (count > 0) Finish();
        return uploads;

        void Finish()
        {
            uploads.Add(text.ToString());
            text.Clear();
            count = plainLength = 0;
            if (uploads.Sum(upload => upload.Length) > RulePartList.MaxPackedLength)
                throw Failure.NotDone($"The compressed rules exceed {RulePartList.MaxPackedLength >> 20} MiB. Add fewer rules.");
        }
    }

    private static string Compress(RuleFilePart part)
    {
        if (Encoding.UTF8.GetByteCount(part.Text) <= RuleFilePart.MaxBytes && part.Compress() is { Length: <= MaxTextLength } line)
            return line;
        var start = RuleFilePart.FindItemStart(part.Text);
        var last = part.Text.Split('\n').LastOrDefault(one => start is not null && one.StartsWith(start, StringComparison.Ordinal)) ?? "";
        throw Failure.NotDone($"A rule is too large to be uploaded, even alone: {string.Concat(last.Trim().Take(80))}");
    }

    /// <summary>Returns an error if a rule file is too long for one decision, which has the text <paramref name="packed"/>.</summary>
    public static string? CheckSize(string file, out string packed)
    {
        packed = "";
        if (Encoding.UTF8.GetByteCount(file) > PackedText.BytesMax)
            return FormattableString.Invariant($"The rules exceed {PackedText.BytesMax >> 20} MiB.");
        packed = PackedText.Pack(file);
        return packed.Length > MaxTextLength
            ? FormattableString.Invariant($"The rules are {packed.Length / 1024} KiB compressed; the limit is {MaxTextLength / 1024} KiB.")
            : null;
    }
}
