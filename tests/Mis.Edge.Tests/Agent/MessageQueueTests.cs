using System.Globalization;
using System.Text;
using Massif.Mis.Edge.Agent;
using Massif.Storage;

namespace Massif.Mis.Edge.Tests.Agent;

/// <summary>The queue of an agent, on a disk that can lose power.</summary>
public sealed class MessageQueueTests
{
    private const long Limit = 16 * 1024 * 1024;

    private static readonly UInt128 Origin = 4711;

    [Fact]
    public void After_a_power_failure_every_durable_message_comes_in_order_and_nothing_that_was_acknowledged_long_ago()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var (random, disk) = (new Random(seed), new HostDisk());
            var (next, durable, acknowledged, saved) = (1L, 1L, 1L, 1L);
            for (var life = 0; life < 8; life++)
            {
                var queue = new MessageQueue(disk, Limit, 5);
                Assert.InRange(queue.Next, durable, next);
                Assert.InRange(queue.Acknowledged, saved, acknowledged);
                var (expected, placed) = (queue.Acknowledged, saved);
                for (var step = 0; step < 40; step++)
                {
                    switch (random.Next(6))
                    {
                        case 0 or 1:
                            for (var i = random.Next(20); i >= 0; i--) queue.Add(Text(queue.Next, random.Next(100)));
                            break;
                        case 2 when disk.Answer() is { } ticket:
                            queue.OnSynced(ticket);
                            saved = placed;
                            break;
                        case 3:
                            queue.ReadAgain();
                            expected = queue.Acknowledged;
                            break;
                        case 4 when queue.Read() is { } read:
                            Check(read, expected);
                            expected = read.First + read.Messages.Count;
                            queue.Acknowledge(random.NextInt64(read.First, expected + 1));
                            break;
                        case 5:
                            queue.SavePlace();
                            placed = queue.Acknowledged;
                            break;
                    }

                    queue.EndTurn();
                }

                Assert.Equal(0, queue.Lost);
                (next, durable, acknowledged) = (queue.Next, queue.Durable, queue.Acknowledged);
                disk = disk.Crash(random);
            }
        }
    }

    [Fact]
    public void Power_failures_during_several_starts_in_a_row_keep_the_numbers()
    {
        var (random, disk) = (new Random(1), new HostDisk());
        var queue = new MessageQueue(disk, Limit, 5);
        queue.Add(Text(queue.Next, 10));
        queue.Flush();
        disk = disk.Reopened();
        for (var start = 0; start < 300; start++)
        {
            Assert.Equal(2, new MessageQueue(disk, Limit, 5).Next);
            disk = disk.Crash(random);
        }
    }

    [Fact]
    public void A_full_queue_has_room_again_when_the_edge_has_acknowledged()
    {
        var disk = new HostDisk();
        var queue = new MessageQueue(disk, Limit, 5);
        var message = new byte[100_000];
        for (var round = 0; round < 3; round++)
        {
            while (!queue.IsFull)
            {
                queue.Add(message);
                Turn();
            }

            Assert.InRange(queue.Bytes, Limit - 1, Limit + (2 * message.Length));
            while (queue.Read() is { } read) queue.Acknowledge(read.First + read.Messages.Count);
            queue.SavePlace();
            Turn();
            Assert.False(queue.IsFull);
            Assert.InRange(queue.Bytes, 0, Limit / 4);
        }

        void Turn()
        {
            queue.EndTurn();
            if (disk.Answer() is { } ticket) queue.OnSynced(ticket);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Damage_counts_once_and_later_messages_come(bool isRestarted)
    {
        var disk = new HostDisk();
        var queue = new MessageQueue(disk, Limit, 5);
        Add(2);
        Add(3);
        var (file, end) = (disk.Files.Single(), disk.LengthOf(disk.Files.Single()));
        Add(4);
        disk.Medium.Flip(file, (int)end - 1);
        if (isRestarted) queue = new(disk = disk.Reopened(), Limit, 5);
        for (var connection = 0; connection < 2; connection++)
        {
            queue.ReadAgain();
            Check(queue.Read()!, 1);
            Assert.Null(queue.Read());
            Assert.Equal(7, queue.Lost);
        }

        Add(1);
        Check(Assert.IsType<QueuedMessages>(queue.Read()), 10);
        Assert.Equal((3, 7), (queue.Acknowledge(11), queue.Lost));

        void Add(int messages)
        {
            for (var i = 0; i < messages; i++) queue.Add(Text(queue.Next, 0));
            queue.EndTurn();
            queue.OnSynced(disk.Answer()!.Value);
        }
    }

    [Fact]
    public void After_a_power_failure_the_mark_is_that_of_the_last_message_also_when_its_file_is_gone()
    {
        var (random, disk) = (new Random(1), new HostDisk());
        for (var life = 0; life < 150; life++)
        {
            var queue = new MessageQueue(disk, Limit, 5);
            Assert.Equal(queue.Next - 1, queue.NumberOf(Origin));
            for (var step = random.Next(8); step > 0; step--)
            {
                for (var i = random.Next(4); i > 0; i--) queue.Add(Text(queue.Next, random.Next(400_000)), new(Origin, queue.Next), 0);
                while (queue.Read() is { } read) queue.Acknowledge(read.First + read.Messages.Count);
                if (random.Next(2) == 0) queue.SavePlace();
                queue.EndTurn();
                if (random.Next(2) == 0 && disk.Answer() is { } ticket) queue.OnSynced(ticket);
            }

            disk = disk.Crash(random);
        }
    }

    [Fact]
    public void It_continues_a_queue_of_release_0_3_and_that_release_can_read_what_it_adds()
    {
        var disk = new HostDisk();
        var log = RecordLog.Open(disk, "queue");
        var first = RecordLog.FirstOf(1);
        log.Append(2, (byte[])[.. Bytes(1L), .. Bytes(1L), .. Bytes(first.FileIndex), .. BitConverter.GetBytes(first.Offset)]);
        log.Append(1, (byte[])[.. Bytes(1L), .. BitConverter.GetBytes(2), .. "1 "u8]);
        var queue = new MessageQueue(disk = disk.Reopened(), Limit, 5);
        queue.Add(Text(2, 0), new(Origin, 7), 0);
        queue.Renew([Origin]);
        queue.EndTurn();
        queue.OnSynced(disk.Answer()!.Value);
        Assert.Equal(default, Assert.Single(queue.Read()!.Marks));
        Assert.Equal(Origin, Assert.Single(queue.Read()!.Marks).Origin);

        // That release reads every record but a block as a place: acknowledged, next, and the address of the oldest message.
        var next = 1L;
        RecordLog.Open(disk.Reopened(), "queue").Scan((_, kind, body) =>
        {
            if (kind == 1) next++;
            else Assert.Equal([.. Bytes(1L), .. Bytes(next), .. Bytes(first.FileIndex)], body[..24].ToArray());
        });
        Assert.Equal(3, next);

        static byte[] Bytes(long value) => BitConverter.GetBytes(value);
    }

    private static void Check(QueuedMessages read, long expected)
    {
        Assert.Equal(expected, read.First);
        foreach (var message in read.Messages)
        {
            var text = Encoding.ASCII.GetString(message.Span);
            Assert.Equal(expected++, long.Parse(text.Split(' ')[0], CultureInfo.InvariantCulture));
        }
    }

    private static byte[] Text(long number, int more) =>
        Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{number} ") + new string('x', more));
}
