using Massif.Cep;
using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>The settings of a ticket output: a template from configs/tickets, with the operator's changes.</summary>
internal sealed record TicketOptions(NotificationSettings Settings, HttpSettings Http, string IdField, string NameField)
    : DestinationOptions
{
    /// <summary>How long the system may take to store a ticket and show it in searches.</summary>
    public TimeSpan Settle { get; init; }

    /// <summary>The settings that the template declares, such as the project.</summary>
    public Dictionary<string, string> Values { get; } = [];

    public Dictionary<string, TicketRequest> Requests { get; } = [];

    /// <summary>A query that has a result if the account can see its tickets; null if the API has none.</summary>
    public TicketRequest? Access { get; init; }

    /// <summary>The likely cause of a rejected login.</summary>
    public string LoginHint { get; init; } = "";

    public override string FormatDefault => "ecs";

    /// <summary>The scope in which ticket IDs are valid.</summary>
    public override string Target => $"{Http.Target} {Values.GetValueOrDefault("project") ?? Values.GetValueOrDefault("table")}".TrimEnd();

    public static TicketOptions Read(YamlMap map)
    {
        var kind = map.Text("kind");
        var http = HttpSettings.Read(map, allowsTokenAsPassword: kind == "jira") with { Gzip = map.Flag("gzip", false) };
        if ((http.TokenFile ?? http.PasswordFile ?? http.CertificateFile) is null)
            map.Error("token_file", "is missing", "token_file, or user and password_file");
        var isCloud = http.Url.Host.EndsWith(".atlassian.net", StringComparison.Ordinal) || http.Url.Host == "api.atlassian.com";
        if (kind == "jira" && !map.Flag("cloud", isCloud)) kind = "jira-data-center";
        if (kind == "jira" && isCloud && http.UserName is null && http.Url.Host != "api.atlassian.com")
            map.Error("user", "is missing", "the email address of the token's account");
        using var file = new StreamReader(typeof(TicketOptions).Assembly.GetManifestResourceStream($"tickets/{kind}.yaml")!);
        var template = YamlDocument.Parse(kind, file.ReadToEnd(), new())!;
        map.Refuse("age_max", "does not apply to tickets; use the output's wait_max");
        var longest = TimeSpan.FromHours(1);
        var settings = NotificationSettings.Read(map);
        if (!map.Has("per_hour")) settings = settings with { PerHour = 60 };
        var options = new TicketOptions(settings, http, template.Text("id"), template.Text("name"))
        {
            Settle = map.Duration("settle", TimeSpan.FromSeconds(1), longest, template.Duration("settle", TimeSpan.Zero, longest)),
            LoginHint = template.Text("login_hint"),
        };
        foreach (var (key, fallback) in template.Map("settings")!.Entries)
            options.Values[key] = map.Text(key, fallback is YamlScalar { Text: not "" and var text } ? text : null);

        var (samples, own) = (options.ValuesOf("sample", AlarmSeverity.Low, "sample"), map.Map("requests", required: false));
        foreach (var (name, node) in template.Map("requests")!.Entries)
        {
            var request = TicketRequest.Read((YamlMap)node, null, samples)!;
            if (name == "create") request = request with { Fields = TicketRequest.ReadText(map, "fields", "{}", samples) };
            options.Requests[name] = TicketRequest.Read(own?.Map(name, required: false), request, samples)!;
        }

        // An operator who replaced the path of the search may use another API, which lacks the template's query.
        var isOtherApi = own?.Map("find", required: false)?.Has("path") == true;
        var builtIn = isOtherApi ? null : TicketRequest.Read(template.Map("access", required: false), null, samples);
        var access = TicketRequest.Read(own?.Map("access", required: false), builtIn, samples);
        own?.End();
        return options with { Access = access };
    }

    public override IOutputFormat Wrap(IOutputFormat format) => new NotificationOptions.AlarmFormat();

    public override IDestination Create(DestinationContext context) =>
        new TicketDestination(this with { Settings = Settings.In(context.Tenant) }, context);

    /// <summary>Returns the values of all placeholders. The last four are set for each request.</summary>
    public Dictionary<string, string> ValuesOf(string incident, AlarmSeverity severity, string title) => new(Values)
    {
        ["incident"] = incident,
        ["marker"] = $"massif-{incident}",
        ["url"] = Settings.Console is { } console ? $"{console}incidents/{incident}" : "",
        ["title"] = SafeText.ForTicketTitle($"{YamlMap.Word(severity).ToUpperInvariant()}: {SafeText.Of(title, 150)}"),
        ["severity"] = YamlMap.Word(severity),
        ["level"] = $"{severity - AlarmSeverity.Low + 1}",
        ["urgency"] = $"{Math.Min(3, AlarmSeverity.Critical - severity + 1)}",
        ["text"] = "",
        ["reference"] = "",
        ["ticket"] = "",
        ["lookup"] = "",
    };
}
