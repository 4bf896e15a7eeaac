using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>The second machine of an edge in the files of a domain. No node runs.</summary>
public sealed class PartnerChangeTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly StringWriter _output = new();

    private string Home => _directory["domain"];

    private string First => Path.Combine(Home, "nodes", "edge1");

    private string Second => Path.Combine(Home, "partners", "edge1");

    public void Dispose()
    {
        _output.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task The_second_machine_listens_where_the_first_one_does_on_its_own_address()
    {
        await InitAsync();
        var own = await File.ReadAllTextAsync(Path.Combine(First, "node.yaml"));
        Assert.Contains("\"10.0.0.1:", own, StringComparison.Ordinal);
        Assert.Equal(0, await AddAsync("edge1", "1=10.0.0.1", "2=10.0.0.2"));
        Assert.Equal(own.Replace("\"10.0.0.1:", "\"10.0.0.2:", StringComparison.Ordinal), await ReadSecondAsync());
        Assert.Equal(own, await File.ReadAllTextAsync(Path.Combine(First, "node.yaml")));
        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(Second, "data"))); // The systemd unit needs this directory.
        Assert.DoesNotContain("change that first", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_that_the_second_machine_may_not_have_is_named()
    {
        await InitAsync();
        Assert.Equal(0, await AddAsync("edge1", "1=192.168.7.1", "2=192.168.7.2"));
        Assert.Contains("listens on 10.0.0.1, which 192.168.7.2 may not have", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edge_that_has_joined_gets_a_partner_from_its_backup()
    {
        await InitAsync();
        var backup = _directory["edge1.tgz"];
        Assert.Equal(0, (await InProcess.RunAsync("backup", "-c", Path.Combine(First, "node.yaml"), "--no-spool", backup)).Code);
        var joined = Directory.CreateDirectory(Path.Combine(Home, DomainDirectory.Joined));
        Directory.Move(First, Path.Combine(joined.FullName, "edge1"));
        Assert.Equal(2, await AddAsync("edge1", "1=10.0.0.1", "2=10.0.0.2"));
        Assert.Contains($"massif restore FILE {First}", _output.ToString(), StringComparison.Ordinal);

        Assert.Equal(0, (await InProcess.RunAsync("restore", backup, First)).Code);
        Assert.Equal(0, await AddAsync("edge1", "1=10.0.0.1", "2=10.0.0.2"));
        Assert.Null(RestoreMark.Read(Path.Combine(Second, "node.yaml")));
    }

    [Fact]
    public async Task Only_an_edge_has_a_partner()
    {
        await InitAsync();
        Assert.Equal(2, await AddAsync("edge9", "1=10.0.0.1", "2=10.0.0.2"));
        Assert.Equal("edge9 is not an edge of this domain.\n", _output.ToString());
    }

    [Fact]
    public async Task The_files_of_the_pair_can_be_checked_and_are_in_a_backup()
    {
        await InitAsync();
        Assert.Equal(0, await AddAsync("edge1", "1=10.0.0.1", "2=10.0.0.2"));
        var copy = Path.Combine(First, "data", "pair_spool_bulk_0000000000000001-0000000000000001.log");
        await File.WriteAllTextAsync(copy, "batches");
        var backup = _directory["edge1.tgz"];
        var restored = _directory["restored"];
        Assert.Equal(0, (await InProcess.RunAsync("backup", "-c", Path.Combine(First, "node.yaml"), "--spool", backup)).Code);
        Assert.Equal(0, (await InProcess.RunAsync("restore", backup, restored)).Code);
        Assert.Equal(Names(First).Append(RestoreMark.FileName), Names(restored));

        var pair = Path.Combine(restored, PairOptions.FileName);
        Assert.Equal(0, (await InProcess.RunAsync("check-config", pair)).Code);
        File.Copy(Path.Combine(Second, PairOptions.KeyName), Path.Combine(restored, PairOptions.KeyName), overwrite: true);
        foreach (var file in (string[])[pair, Path.Combine(restored, "node.yaml")])
        {
            var (code, _, error) = await InProcess.RunAsync("check-config", file);
            Assert.Equal(2, code);
            Assert.Contains("is not a certificate that matches pair.key", error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_files_of_members_can_be_checked()
    {
        await InitAsync();
        var parse = Parse();
        Assert.Equal(0, Operation.Run(_output, () =>
            MemberChange.Add(OperatorAccess.OpenSession(parse, Home)!, ["core1", "m1"], ["10.0.1.1"])));
        var (member, list) = (Path.Combine(Home, "members", "m1", "member.yaml"), Path.Combine(Home, "nodes", "core1", "members.yaml"));
        Assert.Equal((0, ""), await CheckAsync(member, list));
        await File.AppendAllTextAsync(member, "color: blue\n");
        var (code, error) = await CheckAsync(member, list);
        Assert.Equal(2, code);
        Assert.Contains("color", error, StringComparison.Ordinal);
    }

    private static async Task<(int Code, string Error)> CheckAsync(params string[] files)
    {
        var (code, _, error) = await InProcess.RunAsync(["check-config", .. files]);
        return (code, error);
    }

    private static IEnumerable<string> Names(string home) => Directory
        .EnumerateFiles(home, "*", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(home, file))
        .Order(StringComparer.Ordinal);

    private async Task InitAsync() => Assert.Equal(0, (await InProcess.RunAsync("init", Home, "--address", "10.0.0.1")).Code);

    private Task<string> ReadSecondAsync() => File.ReadAllTextAsync(Path.Combine(Second, "node.yaml"));

    private ParseResult Parse()
    {
        var parse = new RootCommand().Parse("");
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (_output, _output);
        return parse;
    }

    private Task<int> AddAsync(string edge, params string[] addresses)
    {
        var parse = Parse();
        return Operation.RunAsync(
            _output, () => PartnerChange.AddAsync(OperatorAccess.OpenSession(parse, Home)!, [edge], addresses));
    }
}
