using System.CommandLine;

namespace Massif.Cli;

/// <summary><c>massif sources audit-rules</c>: prints the rules for auditd that the Linux detections need.</summary>
internal static class AuditRulesCommand
{
    public const string Name = "audit-rules";

    public static Command Create()
    {
        var command = new Command(
            Name, "Print the rules for auditd that the Linux detections need. Save them on each host, and run augenrules --load there.");
        command.SetAction(parse =>
        {
            using var rules = new StreamReader(typeof(AuditRulesCommand).Assembly.GetManifestResourceStream("massif.rules")!);
            parse.InvocationConfiguration.Output.Write(rules.ReadToEnd());
        });
        return command.WithExamples("massif sources audit-rules >/etc/audit/rules.d/massif.rules");
    }
}
