using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Massif.Admin;
using Massif.Cli;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Integration.Tests.Cli;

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
        var (code, _, error) = await CommandLineTests.Run("member", "-c", Path.Combine(Home, "members", "m1", "member.yaml"));
        Assert.Equal((4, $"m1: cannot listen for members on {taken.LocalEndpoint}: Address already in use\n"), (code, error));
    }

    [Fact]
    public async Task Who_removes_an_unknown_id_gets_the_members_too()
    {
        await InitAsync();
        Assert.Equal(0, Add(["m1", "m2"], "10.0.1.1"));
        var (code, _, error) = await CommandLineTests.Run("domain", "remove", "m9", "--domain", Home, "--yes");
        Assert.Equal(2, code);
        Assert.Contains("core4", error, StringComparison.Ordinal);
        Assert.EndsWith(". Members of cores: m1 of core1, m2 of core1.\n", error, StringComparison.Ordinal);
    }

    private async Task InitAsync() => Assert.Equal(0, (await CommandLineTests.Run("init", Home, "--address", "10.0.0.1")).Code);

    private int Add(string[] ids, params string[] addresses)
    {
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (_output, _output);
        return MemberChange.Add(OperatorAccess.OpenSession(parse, Home)!, ["core1", .. ids], addresses);
    }

    private List<string> List()
    {
        var errors = new ConfigErrors();
        var list = MemberList.Load(Path.Combine(Home, "nodes", "core1", MemberList.FileName), errors);
        Assert.Empty(errors.Items);
        return [.. list!.Members.Select(member => member.Address.ToString())];
    }
}
