using System.Text.Json;
using Massif.Configuration;

namespace Massif.Cli.Tests;

/// <summary>A cloud parser lists an operation in its table so that a rule reports it.</summary>
public sealed class CloudOperationTests
{
    // The other actions, such as a login or a new user, are only searched or counted.
    private static readonly Dictionary<string, string[]> RulesOfAction = new()
    {
        ["alert"] = ["product-alert-high"],
        ["consent_granted"] = ["entra-application-added", "workspace-application-given-data"],
        ["container_exec"] = ["kubernetes-exec"],
        ["credential_added"] = ["cloud-credential-added", "aws-credential-for-other-user", "duo-bypass-code"],
        ["federation_changed"] = ["cloud-federation-changed"],
        ["logging_disabled"] = ["cloud-logging-disabled"],
        ["mail_rule_changed"] = ["mail-forwarding-added"],
        ["mailbox_changed"] = ["mail-forwarding-added"],
        ["mfa_removed"] = ["cloud-mfa-removed"],
        ["risk_detected"] = ["okta-attack-reported", "okta-risk-detected"],
        ["role_granted"] = ["cloud-admin-granted", "workspace-admin-granted", "duo-administrator-added"],
    };

    // Where a service writes a detail only for some operations, the record has it only for those.
    private static readonly Dictionary<string, string> Details = new()
    {
        ["Add member to role."] = """ "ModifiedProperties":[{"Name":"Role.DisplayName","NewValue":"Global Administrator"}], """,
        ["Add eligible member to role."] = """ "ModifiedProperties":[{"Name":"Role.DisplayName","NewValue":"User Administrator"}], """,
        ["Add-RoleGroupMember"] = Parameter("Identity", "Organization Management"),
        ["Update-RoleGroupMember"] = Parameter("Identity", "Organization Management"),
        ["New-ManagementRoleAssignment"] = Parameter("Role", "Role Management"),
        ["New-InboxRule"] = Parameter("ForwardTo", "x"),
        ["Set-InboxRule"] = Parameter("RedirectTo", "x"),
        ["New-TransportRule"] = Parameter("AddToRecipients", "x"),
        ["Set-TransportRule"] = Parameter("BlindCopyTo", "x"),
        ["New-JournalRule"] = Parameter("JournalEmailAddress", "x"),
        ["Set-JournalRule"] = Parameter("JournalEmailAddress", "x"),
        ["Set-Mailbox"] = Parameter("ForwardingSmtpAddress", "x"),
        ["UpdateInboxRules"] = """ "OperationProperties":[{"Name":"Actions","Value":"RedirectToRecipientsAction"}], """,
        ["AlertTriggered"] = """ "Name":"x","Severity":"High", """,
        ["AlertEntityGenerated"] = """ "Name":"x","Severity":"High", """,
        ["org.update_member"] = """ "permission":"admin", """,
        ["user.risk.detect"] = """ "debugContext":{"debugData":{"risk":"{level=HIGH}"}}, """,
        ["user.account.privilege.grant"] = """ "debugContext":{"debugData":{"privilegeGranted":"Super administrator"}}, """,
        ["group.privilege.grant"] = """ "debugContext":{"debugData":{"privilegeGranted":"Super administrator"}}, """,
        ["Microsoft.Authorization/roleAssignments/write"] = """ "properties":{"requestbody":"8e3af657-a8ff-443c-a75c-2fe8c4bcb635"}, """,
        ["MICROSOFT.AUTHORIZATION/ROLEASSIGNMENTS/WRITE"] = """ "properties":{"requestbody":"8e3af657-a8ff-443c-a75c-2fe8c4bcb635"}, """,
    };

    // % stands for the operation, and $ for its user.
    [Theory]
    [InlineData("m365.audit", "operation", """
        "CreationTime":"2026-12-01T10:00:00","Operation":"%","Workload":"Exchange","ResultStatus":"True","UserId":"$"
        """)]
    [InlineData("azure.audit", "activity", """
        "activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"%","result":"success",
        "initiatedBy":{"user":{"userPrincipalName":"$"}},"targetResources":[{"type":"Role","displayName":"Global Administrator"}]
        """)]
    [InlineData("azure.activity", "operation", """
        "eventTimestamp":"2026-12-01T10:00:00Z","operationName":{"value":"%"},"status":{"value":"Succeeded"},"caller":"$"
        """)]
    [InlineData("aws.cloudtrail", "name", """
        "eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"%",
        "userIdentity":{"type":"IAMUser","userName":"$"},"requestParameters":{"userName":"x","policyArn":"policy/AdministratorAccess"}
        """)]
    [InlineData("gcp.audit", "method", """
        "timestamp":"2026-12-01T10:00:00Z","protoPayload":{"methodName":"%","authenticationInfo":{"principalEmail":"$"}}
        """)]
    [InlineData("google.workspace", "name", """
        "id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"$"},
        "events":[{"name":"%","parameters":[{"name":"scope","multiValue":["https://mail.google.com/"]}]}]
        """)]
    [InlineData("github.audit", "action", """ "@timestamp":1796119200000,"action":"%","actor":"$","org":"example" """)]
    [InlineData("okta.system", "type", """
        "published":"2026-12-01T10:00:00Z","eventType":"%","actor":{"alternateId":"$"},"outcome":{"result":"SUCCESS"}
        """)]
    [InlineData("duo", "action", """ "isotimestamp":"2026-12-01T10:00:00Z","action":"%","username":"$" """)]
    public async Task Every_listed_operation_reaches_its_rule(string parser, string table, string members)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "configs", "parsers", parser + ".yaml"));
        var rows = YamlDocument.Parse(parser, text, new())!.Map("tables")!.Map(table)!;
        var operations = rows.Entries.Keys
            .Select((name, number) => (Name: name, User: $"u{number}@corp.example", Action: rows.Map(name)!.Text("event.action")))
            .Where(one => RulesOfAction.ContainsKey(one.Action)).ToList();
        Assert.NotEmpty(operations);
        var lines = operations.Select(one => "{" + Details.GetValueOrDefault(one.Name) + members.ReplaceLineEndings("")
            .Replace("%", one.Name, StringComparison.Ordinal).Replace("$", one.User, StringComparison.Ordinal) + "}\n");
        using var directory = new TemporaryDirectory();
        var log = directory.Write("audit.log", string.Concat(lines));
        var (code, output, error) = await InProcess.RunAsync("rules", "backtest", "--json", "--input", log);
        Assert.True(code == 0, error);
        var rulesOfUser = output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line)).ToLookup(
            alarm => alarm.GetProperty("key").TryGetProperty("user.name", out var user) ? user.ToString() : "",
            alarm => alarm.GetProperty("rule").ToString());
        Assert.All(operations, one => Assert.Contains(rulesOfUser[one.User], RulesOfAction[one.Action].Contains));
    }

    private static string Parameter(string name, string value) => $$""" "Parameters":[{"Name":"{{name}}","Value":"{{value}}"}], """;
}
