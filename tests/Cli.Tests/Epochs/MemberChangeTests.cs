using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Massif.Admin;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>Members in the files of a domain. No core runs.</summary>
public sealed class MemberChangeTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly StringWriter _output = new();

    private string Home => _directory["domain"];

    public void Dispose()
    {
        _output.Dispose();
        _directory.Dispose();
    }

    [Theory]
    [InlineData("m2 m2", "10.0.1.2", "m2 already exists.")]
    [InlineData("m1", "10.0.1.2", "m1 already exists.")]
    [InlineData("edge1", "10.0.1.2", "edge1 already exists.")]
    [InlineData("m2", "10.0.1.1:7950", "10.0.1.1:7950 is in use.")]
    [InlineData("m2", "10.0.0.1:7949", "10.0.0.1:7949 is in use.")]
    [InlineData("m2", "0.0.0.0", "not a host")]
    [InlineData("m2", "m3=10.0.1.2", "not a host")]
    public async Task What_the_core_would_refuse_is_not_written(string ids, string address, string reason)
    {
        await InitAsync();
        Assert.Equal(0, Add(["m1"], "10.0.1.1"));
        Directory.Delete(Path.Combine(Home, "members"), recursive: true); // Moved to its machine.
        var before = List();
        Assert.Equal(2, Add(ids.Split(' '), address));
        Assert.Contains(reason, _output.ToString(), StringComparison.Ordinal);
        Assert.Equal(before, List());
        Assert.False(Directory.Exists(Path.Combine(Home, "members")));
    }

    [Fact]
    public async Task Several_members_on_one_machine_get_ports_of_their_own()
    {
        await InitAsync();
        Assert.Equal(0, Add(["m1", "m2", "m3"], "Machine.Example.org", "m3=2001:DB8:0::1"));
        Assert.Equal(["machine.example.org:7950", "machine.example.org:7951", "[2001:db8::1]:7950"], List());
        Assert.Equal(2, Add(["m4"]));
        Assert.Equal(0, Add(["m4"], "10.0.1.1", "10.0.1.2"));
        Assert.Equal("10.0.1.1:7950", List()[^1]);
    }

    [Fact]
    public async Task A_port_in_use_ends_the_start_of_a_member_with_code_4()
    {
        await InitAsync();
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        Assert.Equal(0, Add(["m1"], taken.LocalEndpoint.ToString()!));
        var (code, _, error) = await InProcess.RunAsync("member", "-c", Path.Combine(Home, "members", "m1", "member.yaml"));
        Assert.Equal((4, $"m1: cannot listen for members on {taken.LocalEndpoint}: Address already in use\n"), (code, error));
    }

    [Fact]
    public async Task Who_removes_an_unknown_id_gets_the_members_too()
    {
        await InitAsync();
        Assert.Equal(0, Add(["m1", "m2"], "10.0.1.1"));
        var (code, _, error) = await InProcess.RunAsync("domain", "remove", "m9", "--domain", Home, "--yes");
        Assert.Equal(2, code);
        Assert.Contains("core4", error, StringComparison.Ordinal);
        Assert.EndsWith(". Members: m1 of core1, m2 of core1.\n", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Members_of_cores_and_edges_on_one_machine_get_different_ports()
    {
        await InitAsync();
        foreach (var node in new[] { "edge1", "core1", "core4" })
            Assert.Equal(0, Operation.Run(_output, () =>
                MemberChange.Add(Session(), [node, $"{node}-a", $"{node}-b"], ["10.0.0.1"], isSpare: node == "core4")));
        var lists = new MemberFiles(Session()).Lists().Select(owner => owner.List).ToList();
        Assert.Equal(9, lists.SelectMany(list => list.Members.Select(member => member.Address).Append(list.Listen)).Distinct().Count());
        Assert.Equal(["core4-a", "core4-b"], lists.SelectMany(list => list.Members).Where(one => one.IsSpare).Select(one => one.Id));
        var member = Options("edge1-a");
        Assert.Equal((NodeRole.Edge, "edge1", "10.0.0.1"), (member.Role, member.Node.Id, member.Node.Address.Host));
        Assert.True(Directory.Exists(Path.Combine(Home, "members", "edge1-a", "data")));
    }

    [Fact]
    public async Task An_edge_without_a_known_address_needs_one()
    {
        await InitAsync();
        var file = Path.Combine(Home, "nodes", "edge1", "node.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace("10.0.0.1:", "0.0.0.0:", StringComparison.Ordinal));
        var description = Path.Combine(Home, "domain.yaml");
        File.WriteAllText(description, File.ReadAllText(description).Replace("10.0.0.1:7400", "10.0.0.2:7400", StringComparison.Ordinal));
        Assert.Equal(2, Operation.Run(_output, () => MemberChange.Add(Session(), ["edge1", "p1"], ["10.0.1.1"])));
        Assert.Contains("add --address edge1=HOST", _output.ToString(), StringComparison.Ordinal);
        Assert.Equal(0, Operation.Run(_output, () => MemberChange.Add(Session(), ["edge1", "p1"], ["edge1=10.0.0.7:9000", "10.0.1.1"])));
        Assert.Equal(("10.0.1.1:7950", "10.0.0.7:9000"), (Options("p1").Listen.ToString(), Options("p1").Node.Address.ToString()));
        Assert.Equal(2, Operation.Run(_output, () => MemberChange.Add(Session(), ["edge1", "p2"], ["edge1=10.0.0.8", "10.0.1.1"])));
        Assert.Contains("edge1 already listens for members on 10.0.0.7:9000", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_members_of_a_paired_edge_belong_to_machine_1()
    {
        await InitAsync();
        Assert.Equal(0, Operation.Run(_output, () => MemberChange.Add(Session(), ["edge1", "p1"], ["10.0.1.1"])));
        string[] machines = ["1=10.0.0.1", "2=10.0.0.2"];
        Assert.Equal(0, await Operation.RunAsync(_output, () => PartnerChange.AddAsync(Session(), ["edge1"], machines)));
        Assert.True(File.Exists(Path.Combine(Home, "nodes", "edge1", MemberList.FileName)));
        Assert.False(File.Exists(Path.Combine(Home, "partners", "edge1", MemberList.FileName)));
    }

    [Fact]
    public async Task Checking_a_node_includes_its_member_list()
    {
        await InitAsync();
        File.WriteAllText(Path.Combine(Home, "nodes", "edge1", MemberList.FileName), "listen: nowhere\nmembers: []\n");
        var (code, _, error) = await InProcess.RunAsync("check-config", Path.Combine(Home, "nodes", "edge1", "node.yaml"));
        Assert.Equal(2, code);
        Assert.Contains("members.yaml:1", error, StringComparison.Ordinal);
    }

    private async Task InitAsync() => Assert.Equal(0, (await InProcess.RunAsync("init", Home, "--address", "10.0.0.1")).Code);

    private int Add(string[] ids, params string[] addresses) =>
        Operation.Run(_output, () => MemberChange.Add(Session(), ["core1", .. ids], addresses));

    private MemberOptions Options(string id) => MemberOptions.Load(Path.Combine(Home, "members", id, MemberOptions.FileName), new())!;

    private DomainSession Session()
    {
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (_output, _output);
        return OperatorAccess.OpenSession(parse, Home)!;
    }

    private List<string> List()
    {
        var errors = new ConfigErrors();
        var list = MemberList.Load(Path.Combine(Home, "nodes", "core1", MemberList.FileName), errors);
        Assert.Empty(errors.Items);
        return [.. list!.Members.Select(member => member.Address.ToString())];
    }
}
