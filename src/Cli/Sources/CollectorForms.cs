namespace Massif.Cli;

/// <summary>The collectors that <c>massif sources add</c> can set up.</summary>
internal static class CollectorForms
{
    private const string MicrosoftExample = "--tenant-id GUID --client-id GUID --client-secret-file secret.txt";
    private const string RegisterApplication = "In the Entra admin center, register an application, and create a client secret for it.";

    private static readonly CollectorField Token = new("token_file", "FILE", "The API token") { Kind = CollectorFieldKind.Secret };

    private static readonly CollectorField OtherUrl = new("url", "URL", "The API, if it is not the public one") { IsOptional = true };

    private static readonly CollectorField Logs = new("logs", "NAME", "The logs to collect, instead of the usual ones")
    {
        Kind = CollectorFieldKind.List,
        IsOptional = true,
    };

    private static readonly CollectorField History = new("history", "DURATION", "How far back the first start reads. Default: 1d")
    {
        IsOptional = true,
    };

    private static readonly CollectorField[] Shared =
    [
        History,
        new("proxy", "URL", "The proxy for HTTPS requests") { IsOptional = true },
        new("ca_file", "FILE", "The CAs that verify the service") { Kind = CollectorFieldKind.Path, IsOptional = true },
    ];

    private static readonly CollectorField[] Microsoft =
    [
        new("tenant_id", "GUID", "The directory (tenant) ID"),
        new("client_id", "GUID", "The application (client) ID") { Unless = "identity" },
        new("client_secret_file", "FILE", "The value of the client secret") { Kind = CollectorFieldKind.Secret, Unless = "identity" },
        new("identity", "KIND", "Use this machine's managed or workload identity instead of a secret") { IsOptional = true },
        new("login_url", "URL", "The sign-in service of a national cloud") { IsOptional = true },
        OtherUrl, Logs, .. Shared,
    ];

    public static IReadOnlyList<CollectorForm> All { get; } =
    [
        new(
            "okta",
            "the Okta System Log",
            ["As a read-only administrator of Okta, create an API token under Security > API > Tokens."],
            "--url https://example.okta.com --token-file token.txt",
            [new("url", "URL", "The URL of your Okta organization"), Token, .. Shared]),
        new(
            "m365",
            "the audit log of Microsoft 365",
            [
                RegisterApplication,
                "Grant it the application permission ActivityFeed.Read of the Office 365 Management APIs, with admin consent.",
                "Auditing must be on in Microsoft Purview. The first records of a new subscription can take 12 hours.",
            ],
            MicrosoftExample,
            Microsoft),
        new(
            "entra",
            "the sign-ins, risk detections and audit log of Entra ID",
            [
                RegisterApplication,
                "Grant it the application permissions AuditLog.Read.All and Directory.Read.All of Microsoft Graph, with admin consent.",
                "For risk detections, also grant IdentityRiskEvent.Read.All.",
                "Sign-ins and risk detections need an Entra ID P1 or P2 license.",
            ],
            MicrosoftExample,
            Microsoft),
        new(
            "google",
            "the activities of Google Workspace",
            [
                "In a Google Cloud project, enable the Admin SDK API, and create a service account with a JSON key.",
                "In the Admin console, give its client ID domain-wide delegation for this scope:",
                "https://www.googleapis.com/auth/admin.reports.audit.readonly",
            ],
            "--admin admin@example.com --key-file key.json",
            [
                new("admin", "EMAIL", "A user with the Reports privilege, as whom the service account acts"),
                new("key_file", "FILE", "The file with the account's key")
                {
                    Kind = CollectorFieldKind.SecretFile,
                    Unless = "service_account",
                },
                new("service_account", "EMAIL", "Use no key, and let this machine's identity sign for this account") { IsOptional = true },
                OtherUrl, Logs, .. Shared,
            ]),
        new(
            "github",
            "the audit log of GitHub Enterprise",
            [
                "As an owner, create a personal access token (classic) with the scope read:audit_log.",
                "Enable IP address disclosure in the audit log's settings, so that records have addresses.",
            ],
            "--organization example --token-file token.txt",
            [
                new("organization", "NAME", "The organization") { Unless = "enterprise" },
                new("enterprise", "NAME", "The enterprise, instead of one organization") { IsOptional = true },
                Token, OtherUrl, Logs, .. Shared,
            ]),
        S3Form.Value,
    ];
}
