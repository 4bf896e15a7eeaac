using System.Diagnostics;
using Massif.Storage;

namespace Massif.Ledger.Tests;

/// <summary>A holder whose copy another party can write.</summary>
public sealed class ForeignCopyTests : IDisposable
{
    private const string Secret = "a private key";

    private readonly TestLedger _ledger = TestLedger.Of(20);
    private readonly TestHolder _holder = new();
    private readonly TestCopy _outside = new();

    public ForeignCopyTests()
    {
        foreach (var name in new[] { "000", "key.pem", "new" }) File.WriteAllText(_outside.Files.PathOf(name), Secret);
    }

    public void Dispose()
    {
        _holder.Dispose();
        _outside.Dispose();
    }

    [Theory]
    [InlineData("log/tile", "")]
    [InlineData("log/tile/9", "")]
    [InlineData("log/tile/0/000.p", "")]
    [InlineData("log/checkpoint", "key.pem")]
    [InlineData("bodies", "")]
    [InlineData("bodies/000", "key.pem")]
    [InlineData("subjects", "")]
    [InlineData("tmp", "")]
    [InlineData("evidence", "")]
    public async Task A_link_is_named_and_nothing_behind_it_is_read_or_changed(string name, string target)
    {
        await _holder.FollowAsync(_ledger);
        var path = Remove(name);
        File.CreateSymbolicLink(path, _outside.Files.PathOf(target));

        var error = await Assert.ThrowsAsync<IrregularEntryException>(async () =>
        {
            await _holder.RestartAsync();
            await _holder.FollowAsync(_ledger.Grow(250));
            _holder.Report();
        });

        Assert.StartsWith(path, error.Message, StringComparison.Ordinal);
        Assert.Equal(["000", "key.pem", "new"], _outside.Names);
        Assert.All(_outside.Names, file => Assert.Equal(Secret, File.ReadAllText(_outside.Files.PathOf(file))));
        File.Delete(path);
        Assert.DoesNotContain(_holder.Copy.Names, file => _holder.ReadText(file) == Secret);
        await _holder.RestartAsync();
        Assert.Equal(0, _holder.It.Incomplete);
    }

    [Fact]
    public async Task A_pipe_blocks_neither_the_holder_nor_a_reader()
    {
        await _holder.FollowAsync(_ledger);
        using var mkfifo = Process.Start("mkfifo", [Remove("log/checkpoint")]);
        await mkfifo.WaitForExitAsync();

        await Assert.ThrowsAsync<IrregularEntryException>(() => Task.Run(_holder.RestartAsync).WaitAsync(Wait.Hang));
        var reading = Task.Run(() => TestHolder.OpenAsync(_holder.Copy.Directory));
        await Assert.ThrowsAsync<IrregularEntryException>(() => reading.WaitAsync(Wait.Hang));
    }

    private string Remove(string name)
    {
        var path = _holder.Copy.Files.PathOf(name);
        if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
        else File.Delete(path);
        return path;
    }
}
