using System.Text;
using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>The signature line: what is and what is not a signed decision.</summary>
internal static class SignatureScenario
{
    public static void Run(Scenario s)
    {
        s.SignsPrecisely = false;
        s.Start();
        var text = CommandScenario.Deny("203.0.113.1");
        var good = s.Sign("ann", "commands", text);
        var signature = good.Split(' ')[^1].TrimEnd();
        string[] malformed =
        [
            "", "\n", text, good.TrimEnd(), good + "\n", good + "more: 1\n", good[text.Length..], good.ReplaceLineEndings("\r\n"),
            "\ufeff" + good, good.Replace("113.1", "113.2"), good.Replace("# signed: ", "#signed: "), good.Replace(" ann ", "  ann "),
            good.Replace(" ann ", " bob "), good.Replace("commands 1", "commands 01"), good.Replace("commands 1", "commands 2"),
            good.Replace("commands 1", "commands 0"), good.Replace("commands 1", "alarms 1"), good.Replace("Z ", "+00:00 "),
            good.Replace("Z ", ".000Z "), good.Replace(s.In(0), s.In(1)), good.Replace(signature, signature[..^4]),
            good.Replace(signature, signature.TrimEnd('=')), good.Replace(signature, $"{signature} extra"),
            good.Replace(signature, $"0123456789abcdef {signature}"), $"{good}# ended: core1 {signature}\n", $"{good}# ended: core1\n",
            s.Sign("ann", "commands", text, key: "bob"),
            s.Sign("ann", "commands", text, domain: DomainDescription.Parse(DomainText.Of(s.Domain).Replace("corpus", "other")).Domain),
        ];
        foreach (var decision in malformed) s.Submit(decision, Outcome.Unordered);
        foreach (var kind in new[] { "", "unknown", "Commands", "command", "5", "users", "user", "upgrade", "statement", "liveness" })
        {
            var outcome = kind.Length > 0 && kind.All(char.IsAsciiLetterLower) ? Outcome.Rejected : Outcome.Unordered;
            foreach (var signer in new[] { "ann", "web/ada" }) s.Submit(s.Sign(signer, kind, text), outcome);
            s.Submit(s.Sign("core1", kind, text), Outcome.Unordered);
        }

        s.Offer("invalid UTF-8", [0xff, .. Encoding.UTF8.GetBytes(good)]);
        var room = SignedText.BytesMax - s.Sign("ann", "commands", text + "#\n").Length;
        s.Offer("the longest decision", Encoding.UTF8.GetBytes(s.Sign("ann", "commands", $"{text}#{new string('x', room)}\n")));
        s.Offer("one byte too long", Encoding.UTF8.GetBytes(s.Sign("ann", "commands", $"{text}#{new string('x', room + 1)}\n")));
        s.Submit(good, Outcome.Applied);
        s.Apply("bob", "commands", good); // The text ends in an earlier signature line.
        s.Apply("ann", "commands", "# A comment\n{\"do\": \"deny\", \"addresses\": [\"203.0.113.3\"]}");
        s.Apply("ann", "commands", text.ReplaceLineEndings("\r\n"));
    }
}
