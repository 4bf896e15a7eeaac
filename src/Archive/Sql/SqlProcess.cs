using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Massif.Query.Results;

namespace Massif.Archive.Sql;

/// <summary>A child process that runs <see cref="SqlWorker"/> for one statement.</summary>
/// <remarks>Create, use and dispose it on one thread: the kernel kills the child when the thread that started it ends.</remarks>
internal sealed class SqlProcess : IDisposable
{
    private const int MaxErrorOutput = 300;
    private const int Aborted = 128 + 6; // SIGABRT

    private readonly Process _process;
    private readonly CancellationToken _cancel;
    private readonly CancellationTokenRegistration _killOnCancel;
    private readonly MemoryStream _unsent = new();
    private readonly BinaryReader _response;
    private byte[] _text = [];

    /// <exception cref="IOException">The process cannot be started.</exception>
    public SqlProcess(CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        try
        {
            _process = Process.Start(StartInfo())!;
        }
        catch (Win32Exception failure)
        {
            throw new IOException($"the SQL process cannot be started: {failure.Message}", failure);
        }

        Request = new(_unsent);
        _response = new(new BufferedStream(_process.StandardOutput.BaseStream, SqlWire.BufferBytes));
        (_cancel, _killOnCancel) = (cancel, cancel.Register(_process.Kill));
    }

    public int Id => _process.Id;

    /// <summary>Gets the buffer that <see cref="Send"/> empties.</summary>
    public BinaryWriter Request { get; }

    /// <summary>Gets its peak resident memory.</summary>
    public long PeakBytes => _process.PeakWorkingSet64;

    /// <exception cref="SearchException">The statement has failed.</exception>
    /// <exception cref="IOException">The process has died.</exception>
    public void Send()
    {
        try
        {
            _unsent.WriteTo(_process.StandardInput.BaseStream);
            _unsent.SetLength(0);
        }
        catch (IOException)
        {
            _ = Read(); // A worker that stops reading has sent the reason.
            throw Died();
        }
    }

    /// <summary>Reads a token with the bytes that follow it, which are valid until the next call.</summary>
    /// <exception cref="SearchException">The statement has failed.</exception>
    /// <exception cref="IOException">The process has died.</exception>
    public SqlToken Read(out ReadOnlySpan<byte> value)
    {
        _cancel.ThrowIfCancellationRequested();
        try
        {
            var token = (SqlToken)_response.ReadByte();
            value = token switch
            {
                SqlToken.Error => throw new SearchException(_response.ReadText()),
                SqlToken.Accepted or SqlToken.Name or SqlToken.Text or SqlToken.Literal or SqlToken.Double or SqlToken.Fetch
                    or SqlToken.Split => _response.ReadText(ref _text),
                _ => Enum.IsDefined(token) ? [] : throw new IOException("unknown token"),
            };
            return token;
        }
        catch (IOException)
        {
            throw Died();
        }
    }

    /// <inheritdoc cref="Read(out ReadOnlySpan{byte})"/>
    public SqlToken Read() => Read(out _);

    /// <summary>Kills the process and waits for its end, so that there are never more processes than searches.</summary>
    public void Dispose()
    {
        _killOnCancel.Dispose();
        Kill();
        Request.Dispose();
        _unsent.Dispose();
        _response.Dispose();
        _process.StandardInput.BaseStream.Dispose();
        _process.StandardError.Dispose();
        _process.Dispose();
    }

    /// <summary>Describes this application with the worker's argument, and without the variables that may have secrets.</summary>
    private static ProcessStartInfo StartInfo()
    {
        var host = Environment.ProcessPath!;
        var dotnet = Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory());
        var isSelfContained = File.Exists(Path.Combine(AppContext.BaseDirectory, "System.Private.CoreLib.dll"));
        if (!isSelfContained && File.Exists(dotnet)) host = dotnet; // A launcher may need DOTNET_ROOT to find the runtime.

        // dotnet can also run a self-contained build.
        ProcessStartInfo start = Path.GetFileName(host) == "dotnet" ? new(host, [Application()]) : new(host);
        start.ArgumentList.Add(SqlWorker.Argument);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.WorkingDirectory = "/";
        start.Environment.Clear();
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DUCKDB_JE_MALLOC_CONF"] = "retain:false"; // Otherwise freed memory stays mapped, and counts toward the limit.
        if (Environment.GetEnvironmentVariable("LD_LIBRARY_PATH") is { } libraries) start.Environment["LD_LIBRARY_PATH"] = libraries;
        return start;
    }

    // The entry assembly can be a host, such as that of tests. The first dependency file is always the application's.
    private static string Application()
    {
        var dependencies = Path.GetFileName(((string)AppContext.GetData("APP_CONTEXT_DEPS_FILES")!).Split(';')[0]);
        return Path.Combine(AppContext.BaseDirectory, dependencies.Replace(".deps.json", ".dll", StringComparison.Ordinal));
    }

    private void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    private Exception Died()
    {
        _cancel.ThrowIfCancellationRequested();
        Kill();
        var output = new char[MaxErrorOutput];
        var text = new string(output, 0, _process.StandardError.ReadBlock(output)).ReplaceLineEndings(" ").Trim();

        // A failed allocation aborts the worker: silently in DuckDB, and with this text in the runtime.
        if (_process.ExitCode == Aborted && text is "" or "Out of memory.") return new SearchException(SqlWire.OutOfMemory);
        var cause = text.Length > 0 ? text : "the statement or the machine may have run out of memory";
        return new IOException(FormattableString.Invariant($"the SQL process ended with code {_process.ExitCode}: {cause}"));
    }
}
