using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The processes in a snapshot. It includes their models, so that it can be read with any rules.</summary>
internal static class ProcessSnapshot
{
    public static void Write(IBufferWriter<byte> destination, List<ProcessState> processes, bool isByTime)
    {
        var cases = new InstanceForm(isByTime);
        destination.WriteInt32(processes.Count);
        foreach (var process in processes)
        {
            WriteHeader(destination, process);
            if (isByTime) destination.WriteInt64(process.Retracted);
            destination.WriteInt32(process.Versions.Count);
            foreach (var version in process.Versions)
            {
                destination.WriteBytes(version.Model.Bytes);
                destination.WriteInt32(version.Number);
            }

            destination.WriteInt32(process.Tables.Count);
            foreach (var table in process.Tables)
            {
                destination.WriteText(table.Edge);
                destination.WriteInt32(table.Instances.Count);
                foreach (var one in table.Instances) cases.Write(destination, process, one);
            }
        }
    }

    public static void Read(ref BinaryFormReader reader, IEnumerable<Rule> rules, List<ProcessState> processes, bool isByTime)
    {
        var (cases, built) = (new InstanceForm(isByTime), rules.Select(rule => rule.Model).OfType<ProcessModel>().ToList());
        for (var left = reader.ReadCount(itemBytes: 64); left > 0; left--)
        {
            var process = ReadHeader(ref reader);
            if (isByTime) process.Retracted = reader.ReadInt64();
            for (var versions = reader.ReadCount(itemBytes: 8); versions > 0; versions--)
                process.Versions.Add(new(ModelOf(reader.ReadBytes().ToArray(), built), reader.ReadInt32()));
            if (process.Versions.Count == 0) throw new FormatException("The snapshot has a process without a model.");
            foreach (var version in process.Versions) version.MapFrom(process.Current.Model);
            for (var tables = reader.ReadCount(itemBytes: 8); tables > 0; tables--)
            {
                var table = process.TableOf(reader.ReadText());
                for (var count = reader.ReadCount(itemBytes: 16); count > 0; count--)
                {
                    var one = cases.Read(ref reader, process);
                    if (table.ByKey.Find(one.Key, one.Hash) is not null) throw new FormatException("The snapshot has a duplicate case.");
                    table.Add(one);
                    if (one.Held is not null) table.Hold(one, one.Release);
                }
            }

            processes.Add(process);
        }
    }

    private static ProcessModel ModelOf(byte[] bytes, List<ProcessModel> built) => built.Find(model => model.Bytes.SequenceEqual(bytes))
        ?? ProcessCheck.Build(ProcessForm.Read(bytes), (_, _) => { })
        ?? throw new FormatException("The snapshot has an invalid process model.");

    private static void WriteHeader(IBufferWriter<byte> destination, ProcessState process)
    {
        destination.WriteText(process.Rule.Id);
        destination.WriteText(process.Rule.Title);
        destination.WriteText(process.Rule.Description);
        destination.WriteByte((byte)process.Rule.Severity);
        destination.WriteTexts(process.KeyNames);
        long[] counts =
            [process.Started, process.Finished, process.Fitting, process.Deviated, process.Violated, process.Expired, process.Evicted];
        foreach (var count in counts) destination.WriteInt64(count);
    }

    private static ProcessState ReadHeader(ref BinaryFormReader reader)
    {
        var rule = new RuleDefinition
        {
            Id = reader.ReadText(),
            Title = reader.ReadText(),
            Description = reader.ReadText(),
            Severity = (AlarmSeverity)reader.ReadByte(),
            Version = 1,
            Where = "",
            Key = [],
        };
        return new(rule, reader.ReadTexts())
        {
            Started = reader.ReadInt64(),
            Finished = reader.ReadInt64(),
            Fitting = reader.ReadInt64(),
            Deviated = reader.ReadInt64(),
            Violated = reader.ReadInt64(),
            Expired = reader.ReadInt64(),
            Evicted = reader.ReadInt64(),
        };
    }
}
