using System.Reflection;

namespace Massif.Architecture.Tests;

public sealed class ProjectTests
{
    private static readonly string[] TestPackages =
        ["xunit", "Microsoft.NET.Test.Sdk", "FsCheck", "Shouldly", "coverlet", "Moq", "NSubstitute", "FluentAssertions"];

    [Fact]
    public void A_project_references_only_those_above_it_in_the_architecture_document()
    {
        var table = ReferenceTable.Read().ConvertAll(row => row.Project);
        Assert.Equal(Repository.Projects.Select(project => project.Name).Order(), table.Order());
        Assert.All(Repository.Projects, project => Assert.Empty(project.References.Except(table.Take(table.IndexOf(project.Name)))));
    }

    [Fact]
    public void The_archive_filters_without_the_correlation_engine() => Assert.DoesNotContain("Cep", DependenciesOf("Archive"));

    [Fact]
    public void A_project_declares_each_project_that_its_assembly_uses()
    {
        var errors = Repository.Projects
            .SelectMany(project => UsedBy(project.Name).Where(IsProject).Except(project.References)
                .Select(used => $"{project.Name} uses {used} without a ProjectReference"))
            .ToList();
        Assert.True(errors.Count == 0, string.Join(Environment.NewLine, errors));
    }

    /// <summary>The warden is trusted, so the code that it can load stays small.</summary>
    [Fact]
    public void The_warden_depends_on_no_node_no_actor_library_and_no_importer()
    {
        string[] allowed =
        [
            "Analysis", "Cep", "Client", "Configuration", "Contracts", "Domain", "Events", "Ledger", "Provisioning", "Query",
            "Reb.Protocol", "RuleFiles", "Storage", "Telemetry", "Vault",
        ];
        Assert.Equal(allowed, DependenciesOf("Warden").Order(StringComparer.Ordinal));
        Assert.DoesNotContain(allowed.Append("Warden").SelectMany(UsedBy), IsAkka);
    }

    /// <summary>The packages have the libraries of massif, to which packaging/publish adds one for each of these programs.</summary>
    [Theory]
    [InlineData("Cli.Bench", "Benchmarks")]
    [InlineData("Cli.Simulate", "Simulation")]
    public void A_companion_program_adds_one_library_that_the_nodes_program_lacks(string program, string library)
    {
        Assert.Equal([library], DependenciesOf(program).Except(DependenciesOf("Cli").Append("Cli")));
        Assert.Empty(Repository.Projects.Where(project => project.Name == program || project.Name == library)
            .SelectMany(project => project.Packages));
    }

    [Fact]
    public void Operations_and_the_console_do_not_depend_on_the_replicated_state() =>
        Assert.DoesNotContain("Replicated", DependenciesOf("Admin").Concat(DependenciesOf("WebConsole")));

    /// <summary>They need only an edge's settings and formats, so they compile beside its implementation.</summary>
    [Theory]
    [InlineData("Admin")]
    [InlineData("Backup")]
    [InlineData("WebConsole")]
    public void Operations_depend_on_no_running_part_of_the_edge(string project) => Assert.Equal(
        ["Mis.Edge.Processing", "Mis.Edge.Settings"],
        DependenciesOf(project).Where(name => name.StartsWith("Mis.Edge", StringComparison.Ordinal)).Order(StringComparer.Ordinal));

    [Fact]
    public void The_edge_and_the_agent_do_not_depend_on_each_other()
    {
        Assert.DoesNotContain("Mis.Edge.Agent", DependenciesOf("Mis.Edge"));
        Assert.DoesNotContain("Mis.Edge", DependenciesOf("Mis.Edge.Agent"));
    }

    [Fact]
    public void The_program_of_the_agent_package_depends_only_on_what_the_agent_needs() =>
        Assert.Equal(["Mis.Edge.Agent"], DependenciesOf("Cli.Agent").Except(DependenciesOf("Mis.Edge.Agent")));

    [Fact]
    public void Deterministic_projects_have_the_ban_list_switched_on()
    {
        var declared = Repository.Projects.Where(project => project.IsDeterministic).Select(project => project.Name).Order();
        var wanted = ReferenceTable.Read().Where(row => row.IsDeterministic).Select(row => row.Project).Order();
        Assert.Equal(wanted, declared);
    }

    [Fact]
    public void A_deterministic_project_references_only_deterministic_ones()
    {
        var deterministic = Repository.Projects.Where(project => project.IsDeterministic).ToDictionary(project => project.Name);
        Assert.NotEmpty(deterministic);
        // These need the domain description. A second ban list keeps them away from the I/O of the projects that they reference.
        string[] restricted = ["Analysis", "Replicated", "RuleFiles"];
        var files = restricted.Select(name => File.ReadAllText(Path.Combine(deterministic[name].Directory, $"{name}.csproj")));
        Assert.All(files, text => Assert.Contains("BannedSymbols.Replicated.txt", text, StringComparison.Ordinal));
        Assert.True(File.Exists(Path.Combine(deterministic["Replicated"].Directory, "BannedSymbols.Replicated.txt")));
        Assert.All(deterministic.Values.Where(project => !restricted.Contains(project.Name)), project =>
            Assert.All(project.References, reference => Assert.Contains(reference, deterministic.Keys)));
    }

    [Fact]
    public void The_bus_never_sees_the_event_schema()
    {
        var references = Repository.Projects.ToDictionary(project => project.Name, project => project.References);
        Assert.DoesNotContain("Events", references["Reb"]);
        Assert.DoesNotContain("Events", references["Reb.Protocol"]);
    }

    /// <summary>Cores, hosts, links and listeners must also run without an actor system, as they do in the simulation.</summary>
    [Theory]
    [InlineData("Cep")]
    [InlineData("Cli.Agent")]
    [InlineData("Domain")]
    [InlineData("Events")]
    [InlineData("Get")]
    [InlineData("Mis.Core")]
    [InlineData("Mis.Edge")]
    [InlineData("Mis.Edge.Agent")]
    [InlineData("Mis.Edge.Enforcement")]
    [InlineData("Mis.Edge.Inputs")]
    [InlineData("Mis.Edge.Processing")]
    [InlineData("Mis.Edge.Settings")]
    [InlineData("Query")]
    [InlineData("Reb")]
    [InlineData("Reb.Protocol")]
    [InlineData("Replicated")]
    [InlineData("Simulation")]
    [InlineData("Storage")]
    [InlineData("Telemetry")]
    public void Only_the_nodes_runtime_knows_the_actor_library(string project)
    {
        Assert.Contains(UsedBy("Hosting"), IsAkka);
        Assert.DoesNotContain(UsedBy(project), IsAkka);
    }

    [Fact]
    public void The_product_contains_no_test_package()
    {
        bool IsOfTests(string package) => TestPackages.Any(test => package.StartsWith(test, StringComparison.OrdinalIgnoreCase));
        Assert.All(Repository.Projects, project => Assert.DoesNotContain(project.Packages, IsOfTests));
    }

    /// <summary>What test projects share is in a library: tests/Harness, or one of tests/Harness.* if it needs product code.</summary>
    [Fact]
    public void A_test_project_neither_links_sources_nor_references_another_test_project()
    {
        // The benchmarks ship, so they cannot use the harness. A reference to them would make tests depend on every node.
        const string SharedWithBenchmarks = "ShipperBodies.cs";
        Assert.All(Repository.TestProjects, project =>
        {
            Assert.All(project.LinkedSources, source => Assert.Equal(SharedWithBenchmarks, Path.GetFileName(source)));
            Assert.DoesNotContain(project.References, reference => reference.EndsWith(".Tests", StringComparison.Ordinal));
        });
    }

    [Fact]
    public void The_harness_of_every_test_project_references_no_product_project() =>
        Assert.Empty(Repository.TestProjects.Single(project => project.Name == "Harness").References);

    private static bool IsAkka(string assembly) => assembly.StartsWith("Akka", StringComparison.Ordinal);

    private static bool IsProject(string name) => Repository.Projects.Any(project => project.Name == name);

    /// <summary>Returns the projects and the foreign assemblies that a project's built assembly refers to.</summary>
    private static IEnumerable<string> UsedBy(string project) => Assembly.Load(AssemblyOf(project))
        .GetReferencedAssemblies().Select(assembly => assembly.Name!.Replace("Massif.", "", StringComparison.Ordinal));

    private static string AssemblyOf(string project) => project switch
    {
        "Cli" => "massif",
        "Cli.Agent" => "massif-agent",
        "Cli.Bench" => "massif-bench",
        "Cli.Simulate" => "massif-simulate",
        _ => $"Massif.{project}",
    };

    /// <summary>Returns the projects that a project references, directly or through others.</summary>
    private static HashSet<string> DependenciesOf(string project)
    {
        var references = Repository.Projects.ToDictionary(one => one.Name, one => one.References);
        var reached = new HashSet<string>();
        var open = new Queue<string>(references[project]);
        while (open.TryDequeue(out var next))
        {
            if (reached.Add(next)) references[next].ToList().ForEach(open.Enqueue);
        }

        return reached;
    }
}
