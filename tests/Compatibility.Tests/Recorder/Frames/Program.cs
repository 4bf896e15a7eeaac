using Massif.Compatibility.Tests.Wire;

// Usage: recorder OUTPUT. Writes frames.tsv.
using var samples = new FrameSamples();
File.WriteAllLines(Path.Combine(args[0], "frames.tsv"), samples.All.Select(one => $"{one.Name}\t{Convert.ToHexStringLower(one.Bytes)}"));
