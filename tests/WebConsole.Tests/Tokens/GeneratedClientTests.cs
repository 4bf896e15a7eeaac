using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using NJsonSchema.CodeGeneration.CSharp;
using NSwag;
using NSwag.CodeGeneration.CSharp;

namespace Massif.WebConsole.Tests;

/// <summary>The OpenAPI document is generated from the routes, and a client that NSwag generates from it works.</summary>
public sealed class GeneratedClientTests
{
    // It is compiled with the generated client, so a wrong name or type in the document fails here.
    private const string Playbook = """
        using System.Linq;
        using System.Net.Http;
        using System.Threading.Tasks;
        using Generated;

        public static class Playbook
        {
            public static async Task<string> RunAsync(HttpClient http)
            {
                var api = new Client(http) { BaseUrl = http.BaseAddress + "api/v1" };
                var alarm = (await api.ListAlarmsAsync(limit: 5)).Items.Single();
                var incident = (await api.ListIncidentsAsync(about: "web-1")).Items.Single();
                await api.AckAlarmAsync(alarm.Id, new NoteBody());
                await api.AssignIncidentAsync(incident.Id, new AssignBody { To = "operator" });
                await api.CommentIncidentAsync(incident.Id, new CommentBody { Text = "SEC-17" }, idempotency_Key: "run-17");
                await api.CommentIncidentAsync(incident.Id, new CommentBody { Text = "SEC-17" }, idempotency_Key: "run-17");
                await api.AttachToIncidentAsync(incident.Id, new AttachBody { Search = "host.name:web-1", Since = "1h" });
                await api.CloseIncidentAsync(incident.Id, new CloseBody { Verdict = CloseBodyVerdict.True_positive });
                await api.EditListAsync("ours", new ListBody { Add = ["evil[.]example"] });
                var block = await api.BlockAsync(new BlockBody { Address = "203.0.113.0/28", For = "2h" });
                var listed = (await api.ListBlocksAsync()).Items.Single();
                await api.UnblockAsync(block.Target, "done");
                var opened = await api.CreateIncidentAsync(new NewCaseBody { Title = "Phone", Severity = NewCaseBodySeverity.Low });
                var status = 0;
                try { await api.GetListAsync("absent"); }
                catch (ApiException<ErrorBody> error) when (error.Result.Code == "not_found") { status = error.StatusCode; }

                var shown = await api.GetIncidentAsync(incident.Id);
                return string.Join(
                    ' ', alarm.State, (await api.GetAlarmAsync(alarm.Id)).State, shown.Owner, shown.Notes.Single().By,
                    shown.Attachments.Count, shown.Alarms.Single().Verdict, (await api.GetListAsync("ours")).Items.Single().Indicator,
                    listed.Id == block.Id, listed.Seconds, listed.Enforcement, (await api.ListBlocksAsync()).Items.Count, status,
                    (await api.QueryAsync("| stats count() as n")).Columns.Single().Name,
                    (await api.PostQueryAsync(new QueryBody { Query = "absent", Limit = 1 })).Rows.Count,
                    (await api.GetIncidentAsync(opened.Id)).Severity);
            }
        }
        """;

    [Fact]
    public void The_document_is_up_to_date()
    {
        var (path, generated) = (Path.Combine(Checkout.Root, "src/WebConsole/Api/openapi.json"), new ConsoleOpenApi().Render());
        if (Environment.GetEnvironmentVariable("MASSIF_REWRITE") == "1") File.WriteAllText(path, generated);
        Assert.True(File.ReadAllText(path) == generated, $"Regenerate {path} with: MASSIF_REWRITE=1 ./massif test GeneratedClientTests");
    }

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_generated_client_runs_a_playbook()
    {
        using var archive = new TestArchive();
        await using var api = await ApiTeam.StartAsync(archive: archive.Open);
        api.Raise("web-1");
        var document = await OpenApiDocument.FromJsonAsync($"{await api.CallAsync("GET /openapi.json")}");
        var settings = new CSharpClientGeneratorSettings { ClassName = "Client", GenerateOptionalParameters = true };
        settings.CSharpGeneratorSettings.Namespace = "Generated";
        settings.CSharpGeneratorSettings.JsonLibrary = CSharpJsonLibrary.NewtonsoftJson; // It rejects a response that lacks a member.
        settings.CSharpGeneratorSettings.GenerateOptionalPropertiesAsNullable = true;
        var playbook = Compile(new CSharpClientGenerator(document, settings).GenerateFile(), Playbook).GetType("Playbook");
        Assert.Equal(
            "open closed operator token:soar 1 true_positive evil.example True 7200 unknown 0 404 n 0 low",
            await (Task<string>)playbook!.GetMethod("RunAsync")!.Invoke(null, [api.Http])!);
    }

    private static Assembly Compile(params string[] sources)
    {
        var libraries = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).Split('.')[0] is "System" or "Newtonsoft")
            .Select(path => MetadataReference.CreateFromFile(path));
        var compilation = CSharpCompilation.Create(
            "playbook", sources.Select(text => CSharpSyntaxTree.ParseText(text)), libraries, new(OutputKind.DynamicallyLinkedLibrary));
        using var bytes = new MemoryStream();
        var errors = compilation.Emit(bytes).Diagnostics.Where(one => one.Severity == DiagnosticSeverity.Error);
        Assert.Equal("", string.Join('\n', errors));
        return Assembly.Load(bytes.ToArray());
    }
}
