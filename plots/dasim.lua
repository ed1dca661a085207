-- Shows the messages of a simulation in Wireshark: `wireshark -X lua_script:dasim.lua run.pcapng`.
-- Wireshark and tshark can then filter by dasim.component, dasim.type, dasim.record and
-- dasim.bytes, for example dasim.type == "REQUEST".

local protocol = Proto("dasim", "dasim message")
local component = ProtoField.string("dasim.component", "Component")
local message_type = ProtoField.string("dasim.type", "Type")
local record = ProtoField.uint64("dasim.record", "Record")
local bytes = ProtoField.uint32("dasim.bytes", "Bytes of the message")
local body = ProtoField.string("dasim.body", "Body")
protocol.fields = { component, message_type, record, bytes, body }

function protocol.dissector(buffer, packet, tree)
  local pattern =
    '^{"component":"([^"]*)","type":"([^"]*)","record":(%d+),"bytes":(%d+),"body":(.*)}$'
  local component_name, type_name, number, size, fields = buffer():string():match(pattern)
  if not component_name then return 0 end
  packet.cols.protocol = "dasim"
  packet.cols.info = type_name .. " " .. fields
  local branch = tree:add(protocol, buffer())
  branch:add(component, component_name)
  branch:add(message_type, type_name)
  branch:add(record, UInt64.new(tonumber(number)))
  branch:add(bytes, tonumber(size))
  branch:add(body, fields)
  return buffer:len()
end

DissectorTable.get("udp.port"):add(24680, protocol)
