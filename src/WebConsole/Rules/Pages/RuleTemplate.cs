using System.Text.RegularExpressions;
using Massif.RuleLanguages;

namespace Massif.WebConsole.Rules.Pages;

/// <summary>The text with which a new rule starts.</summary>
internal static class RuleTemplate
{
    /// <summary>Returns a working rule, which names a technique if that is a known one.</summary>
    public static string For(string? technique) => $"""
        rules:
          - id: my-rule
            version: 1
            title: Repeated failed logins of one user
            description: What an alarm means, and what to do about it.
            severity: medium # low, medium, high or critical
            attack: [{(technique is not null && AttackCatalog.NameOf(technique) is not null ? AttackCatalog.ParentOf(technique) : "")}]
            where: event.action == login and event.outcome == failure and not tags has same_attempt
            # One alarm per key, when the threshold is reached within the window.
            key: [user.name]
            threshold: 3
            window_seconds: 300
            examples:
              - lines:
                  - repeat: 3
                    line: 'Dec  1 10:00:00 web-1 sshd[810]: Failed password for alice from 192.0.2.7 port 40001 ssh2'
                alarms: [alice]

        """;

    /// <summary>Returns the text of a rule with another ID. No import has supplied the copy, so none removes it.</summary>
    public static string CopyOf(string source, string id) =>
        Regex.Replace(RuleFileEdit.WithoutKeys(source, "imported"), $"(?<=\\bid: ['\"]?){Regex.Escape(id)}", "$0-copy");
}
