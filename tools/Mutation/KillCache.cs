using System.Collections.Concurrent;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Mutation.Inputs;

namespace Massif.Mutation;

/// <summary>Remembers each kill with the hash of what it depends on. Failures are not remembered.</summary>
/// <remarks>A mutant has one file: the hash, and then a line for each assembly that the worker had loaded.</remarks>
internal sealed class KillCache(string root)
{
    /// <summary>Tests also read these folders of the repository, besides the data that the build copies for them.</summary>
    private static readonly string[] SharedData = ["configs", "samples"];

    /// <summary>Assemblies count only if they are loaded, and the other two do not change what runs.</summary>
    private static readonly string[] NotData = [".dll", ".pdb", ".xml"];

    private readonly string _directory = Directory.CreateDirectory(Path.Combine(root, ".build/mutation")).FullName;
    private readonly ConcurrentDictionary<string, string> _assemblyHashes = new();
    private readonly ConcurrentDictionary<Project, string> _dataHashes = new();

    public bool Contains(Trial trial) =>
        File.Exists(RecordPath(trial))
        && File.ReadAllLines(RecordPath(trial)) is [var hash, .. var assemblies]
        && hash == HashInputs(trial, assemblies);

    public void Add(Trial trial, string[] assemblies) =>
        File.WriteAllLines(RecordPath(trial), [HashInputs(trial, assemblies), .. assemblies]);

    public void Remove(Trial trial) => File.Delete(RecordPath(trial));

    private string RecordPath(Trial trial) => Path.Combine(_directory, Hash([trial.Mutant.Name]));

    private string HashInputs(Trial trial, string[] assemblies) => Hash(
    [
        Environment.Version.ToString(),
        _assemblyHashes.GetOrAdd(typeof(KillCache).Assembly.Location, HashAssembly),
        JsonSerializer.Serialize(trial.Mutant),
        trial.Host.Folder,
        _dataHashes.GetOrAdd(trial.Host, HashData),
        .. trial.Sources.Values,
        .. assemblies.Select(name => _assemblyHashes.GetOrAdd(Path.Combine(trial.Host.OutputDirectory, name), HashAssembly)),
    ]);

    private string HashData(Project host)
    {
        var files = SharedData.Select(folder => Path.Combine(root, folder))
            .Append(host.OutputDirectory)
            .Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "*", SearchOption.AllDirectories))
            .Where(file => Path.GetDirectoryName(file) != host.OutputDirectory || !NotData.Contains(Path.GetExtension(file)))
            .Where(file => Path.GetExtension(file) != ".md")
            .Order(StringComparer.Ordinal);
        return Hash(files.Select(file => Path.GetRelativePath(root, file) + Hash(File.ReadAllBytes(file))));
    }

    /// <summary>Leaves out the identity of the debug symbols. They name the commit, so no kill would outlast one.</summary>
    private static string HashAssembly(string path)
    {
        if (!File.Exists(path)) return "missing";

        var bytes = File.ReadAllBytes(path);
        using var image = new PEReader([.. bytes]);
        var headers = image.PEHeaders;
        bytes.AsSpan(0, headers.PEHeader!.SizeOfHeaders).Clear();
        if (headers.TryGetDirectoryOffset(headers.PEHeader.DebugTableDirectory, out var debugTable))
            bytes.AsSpan(debugTable, headers.PEHeader.DebugTableDirectory.Size).Clear();
        foreach (var entry in image.ReadDebugDirectory()) bytes.AsSpan(entry.DataPointer, entry.DataSize).Clear();

        var metadata = image.GetMetadataReader();
        var moduleId = metadata.GetGuid(metadata.GetModuleDefinition().Mvid).ToByteArray();
        bytes.AsSpan(bytes.AsSpan().IndexOf(moduleId), moduleId.Length).Clear();
        return Hash(bytes);
    }

    private static string Hash(IEnumerable<string> parts) => Hash(Encoding.UTF8.GetBytes(string.Join('\0', parts)));

    private static string Hash(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));
}
