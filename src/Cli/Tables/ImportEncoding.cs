using System.CommandLine;
using System.Text;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The option <c>--encoding</c> of the importers.</summary>
internal static class ImportEncoding
{
    public static Option<Encoding?> Option { get; } = new("--encoding")
    {
        Description = "The encoding of a file without a byte order mark, such as windows-1252. Default: utf-8.",
        HelpName = "NAME",
        CustomParser = result =>
        {
            var encoding = TextEncodings.Find(result.Tokens[0].Value);
            if (encoding is null) result.AddError("--encoding is unknown; use a name such as windows-1252, shift_jis or utf-16.");
            return encoding;
        },
    };
}
