/**
 * Lua code that precedes every script, and shadows `redis.call` with a version that follows the virtual clock and the seed.
 * A command outside a script runs through it too, so each translation exists once.
 */

/** Expiry times are stored 1,000 years ahead, so that the server itself never expires a key. */
export const expiryOffset = 31_536_000_000_000;

/** Finds what the prelude has refused in an error message. */
export const refusalPattern = /Lockstep does not support `([^`]*)`/;

/** A handler gets the words of a command. It passes invalid ones on unchanged, so that errors are the server's own. */
const time = `
  local units = {EX = {1000, now}, PX = {1, now}, EXAT = {1000, 0}, PXAT = {1, 0}}
  local function round(number) return math.floor(number + 0.5) end
  local function deadline(word, unit, least)
    local count = integer(word)
    if not count or count < (least or count) then return nil end
    local at = count * units[unit][1] + units[unit][2]
    if math.abs(at) >= 2 ^ 63 then return nil end
    return at <= now and '1' or digits(math.min(at + ${expiryOffset}, 2 ^ 63 - 1024))
  end
  for name, unit in pairs{EXPIRE = 'EX', PEXPIRE = 'PX', EXPIREAT = 'EXAT', PEXPIREAT = 'PXAT'} do
    handlers[name] = function(a)
      local at = deadline(a[3], unit)
      if at then a[1], a[3] = 'PEXPIREAT', at end
      return run(a)
    end
    handlers['H' .. name] = function(a)
      local at = deadline(a[3], unit, 0)
      if at then a[1], a[3] = 'HPEXPIREAT', at end
      return run(a)
    end
  end
  for name, unit in pairs{SETEX = 'EX', PSETEX = 'PX'} do
    handlers[name] = function(a)
      local at = #a == 4 and deadline(a[3], unit, 1)
      return run(at and {'SET', a[2], a[4], 'PXAT', at} or a)
    end
  end
  for name, unit in pairs{TTL = 'EX', PTTL = 'PX', EXPIRETIME = 'EXAT', PEXPIRETIME = 'PXAT'} do
    local function inUnit(at) return at < 0 and at or (at - ${expiryOffset} - units[unit][2]) / units[unit][1] end
    handlers[name] = function(a) return #a ~= 2 and run(a) or round(inUnit(run{'PEXPIRETIME', a[2]})) end
    handlers['H' .. name] = function(a)
      a[1] = 'HPEXPIRETIME'
      local reply = run(a)
      for i, at in ipairs(reply) do reply[i] = (isValkey and round or math.ceil)(inUnit(at)) end
      return reply
    end
  end
  -- Redis 8 also accepts options after the list of FIELDS, in which each field has fieldWidth words.
  local function withExpiryOption(a, i, least, fieldWidth)
    local places, unit = {}
    while i < #a do
      local word = upper(a[i])
      if units[word] then
        if (unit and unit ~= word) or (fieldWidth and upper(a[i + 1]) == 'FIELDS') then return run(a) end
        unit, places[#places + 1] = word, i
      end
      if fieldWidth and word == 'FIELDS' then i = i + 1 + fieldWidth * math.max(0, integer(a[i + 1]) or 0) end
      i = i + ((units[word] or word:find('^IF')) and 2 or 1)
    end
    local at = unit and deadline(a[places[#places] + 1], unit, least)
    for _, place in ipairs(at and places or {}) do
      a[place], a[place + 1] = 'PXAT', deadline(a[place + 1], unit, least) or a[place + 1]
    end
    local reply = run(a)
    -- A key that has expired at once would count in DBSIZE until something reads it.
    if at == '1' then a[1] = 'EXISTS' run(a) end
    return reply
  end
  function handlers.SET(a) return withExpiryOption(a, 4, 1) end
  function handlers.GETEX(a) return withExpiryOption(a, 3, 1) end
  function handlers.HGETEX(a) return withExpiryOption(a, 3, 0, 1) end
  function handlers.HSETEX(a) return withExpiryOption(a, 3, 0, 2) end
  function handlers.MSETEX(a) return withExpiryOption(a, 3 + 2 * math.max(0, integer(a[2]) or 0), 1) end
  function handlers.TIME(a) return #a > 1 and run(a) or {digits(math.floor(now / 1000)), digits(now % 1000 * 1000)} end`;

const streams = `
  function handlers.XADD(a)
    local widths, i = {NOMKSTREAM = 1, KEEPREF = 1, DELREF = 1, ACKED = 1, MAXLEN = 2, MINID = 2, LIMIT = 2}, 3
    while widths[upper(a[i])] do i = i + widths[upper(a[i])] + ((a[i + 1] == '~' or a[i + 1] == '=') and 1 or 0) end
    if upper(a[i]):find('^IDMP') then refuse('XADD ' .. upper(a[i])) end
    if a[i] == '*' then
      local info, last = real.pcall('XINFO', 'STREAM', a[2]), '0'
      for j = 1, #info, 2 do if info[j] == 'last-generated-id' then last = info[j + 1]:match('%d+') end end
      a[i] = (tonumber(last) > now and last or digits(now)) .. '-*'
    end
    return run(a)
  end
  function checks.XCLAIM(a) return (integer(a[5]) or 0) > 0 and ' with an idle time' end
  checks.XAUTOCLAIM = checks.XCLAIM
  function checks.XPENDING(a) return #a > 3 and ' with a range' end
  function checks.XINFO(a) return upper(a[4]) == 'FULL' and ' STREAM FULL' end
  function checks.XREADGROUP(a) return position(a, 'CLAIM', 5) < position(a, 'STREAMS', 5) and ' CLAIM' end`;

const order = `
  -- The server returns a small set of integers in numeric order.
  local function sorted(list)
    for _, item in ipairs(list) do if not integer(item) then table.sort(list) return list end end
    table.sort(list, function(x, y) return tonumber(x) < tonumber(y) or (tonumber(x) == tonumber(y) and x < y) end)
    return list
  end
  local function asSet(list)
    if resp == 2 or failed(list) then return list end
    local set = {}
    for _, item in ipairs(list) do set[item] = true end
    return {set = set}
  end
  for _, name in ipairs{'SMEMBERS', 'SINTER', 'SUNION', 'SDIFF'} do
    handlers[name] = function(a) return asSet(sorted(run(a))) end
  end
  function handlers.KEYS(a) return sorted(run(a)) end
  function handlers.PUBSUB(a) return upper(a[2]):find('CHANNELS') and sorted(run(a)) or run(a) end
  -- Valkey turns a hash into a hash table when one of its fields gets an expiry time.
  local function isHashTable(key) return real.pcall('OBJECT', 'ENCODING', key) == 'hashtable' end
  local function withValues(key, fields, keepsFields)
    local list = {}
    for _, field in ipairs(fields) do
      if keepsFields then list[#list + 1] = field end
      list[#list + 1] = run{'HGET', key, field}
    end
    return list
  end
  for _, name in ipairs{'HKEYS', 'HVALS', 'HGETALL'} do
    handlers[name] = function(a)
      local reply = run(a)
      if failed(reply) then return reply end
      if isHashTable(a[2]) then
        reply = sorted(run{'HKEYS', a[2]})
        if name ~= 'HKEYS' then reply = withValues(a[2], reply, name == 'HGETALL') end
      end
      if resp == 2 or name ~= 'HGETALL' then return reply end
      local map = {}
      for i = 1, #reply, 2 do map[reply[i]] = reply[i + 1] end
      return {map = map}
    end
  end
  function checks.SORT(a) return position(a, 'BY', 3) < #a and real.call('TYPE', a[2]).ok == 'set' and ' of a set with BY' end
  checks.SORT_RO = checks.SORT`;

/**
 * Items are scanned in the order of their ranks, which are hashes of their names, and a cursor is the least rank that is
 * left. So it survives any change, and the server holds no state for it. A small collection has pages too: a real server
 * returns it whole only while it is compactly encoded, which depends on its settings, and on all that the key has held.
 */
const scans = `
  local ranks = setmetatable({}, {__index = function(known, item)
    known[item] = tonumber(real.sha1hex(item):sub(1, 7), 16)
    return known[item]
  end})
  -- Every width-th item of the list is a name. The result is 0 after the last page.
  local function cursorAfter(list, width, from, count)
    local left = {}
    for i = 1, #list, width do if ranks[list[i]] >= from then left[#left + 1] = ranks[list[i]] end end
    table.sort(left)
    return count < #left and left[count] < left[#left] and left[count] + 1 or 0
  end
  for name, cursor in pairs{SCAN = 2, SSCAN = 3, HSCAN = 3, ZSCAN = 3} do
    local function everything(a)
      a[cursor], a[#a + 1], a[#a + 2] = 0, 'COUNT', '1000000000'
      return run(a)[2]
    end
    handlers[name] = function(a)
      local reply = run(a)
      if failed(reply) or (cursor == 3 and real.call('EXISTS', a[2]) == 0) then return reply end
      local fullWidth = (name == 'HSCAN' or name == 'ZSCAN') and 2 or 1
      local from, count, width, i = tonumber(a[cursor]) or 0, 10, fullWidth, cursor + 1
      while i <= #a do
        if upper(a[i]) == 'COUNT' then count = tonumber(a[i + 1]) end
        if upper(a[i]):find('^NO') then width, i = 1, i + 1 else i = i + 2 end
      end
      local to = hasWholeScans and 0 or cursorAfter(everything{unpack(a, 1, cursor)}, fullWidth, from, count)
      local matches, items, values, page = everything(a), {}, {}, {}
      for j = 1, #matches, width do
        local item = matches[j]
        if ranks[item] >= from and (to == 0 or ranks[item] < to) then items[#items + 1], values[item] = item, matches[j + 1] end
      end
      if fullWidth == 1 or isHashTable(a[2]) then sorted(items) end
      for _, item in ipairs(items) do
        page[#page + 1] = item
        if width == 2 then page[#page + 1] = values[item] end
      end
      return {digits(to), page}
    end
  end`;

const random = `
  local function draw(list, count)
    local drawn = {}
    while #list > 0 and #drawn < math.abs(count) do
      local at = math.random(#list)
      drawn[#drawn + 1] = count < 0 and list[at] or table.remove(list, at)
    end
    return drawn
  end
  function handlers.RANDOMKEY(a) return #a == 1 and draw(sorted(run{'KEYS', '*'}), 1)[1] or run(a) end
  function handlers.SPOP(a)
    local count = integer(a[3] or 1)
    if #a < 2 or #a > 3 or not count or count < 0 then return run(a) end
    if count >= 2 ^ 63 then return asSet(sorted(run(a))) end
    local members = run{'SMEMBERS', a[2]}
    if failed(members) then return members end
    local drawn = draw(sorted(members), count)
    for _, member in ipairs(drawn) do real.call('SREM', a[2], member) end
    return a[3] and asSet(drawn) or drawn[1] or false
  end
  for name, list in pairs{SRANDMEMBER = {'SMEMBERS'}, HRANDFIELD = {'HKEYS'}, ZRANDMEMBER = {'ZRANGE', 0, -1}} do
    handlers[name] = function(a)
      local reply = run(a)
      if not reply or failed(reply) then return reply end
      local drawn = draw(sorted(run{list[1], a[2], unpack(list, 2)}), integer(a[3] or 1))
      if not a[4] then return a[3] and drawn or drawn[1] end
      reply = {}
      real.setresp(resp)
      for i, member in ipairs(drawn) do
        local value = run{name == 'HRANDFIELD' and 'HGET' or 'ZSCORE', a[2], member}
        if resp == 3 then reply[i] = {member, value} else reply[2 * i - 1], reply[2 * i] = member, value end
      end
      return reply
    end
  end`;

/** `spread` is `unpack` without its limit of 8,000 items. A call can add only a fixed number of items before `...`. */
const chunk = 50;
const spread = `
  local function prepend(a, n, ...)
    if n < 0 then return ... end
    return prepend(a, n - ${chunk}, ${Array.from({ length: chunk }, (_, at) => `a[n+${at + 1}]`)}, ...)
  end
  local function spread(a)
    local n = #a - #a % ${chunk}
    return prepend(a, n - ${chunk}, unpack(a, n + 1))
  end`;

/**
 * The result is one line, so a script keeps its line numbers. It takes the kind of scans, the time and the seed from the
 * end of ARGV.
 */
export const preludeFor = (refusedNames: readonly string[]): string =>
  `local redis, server, pcall, xpcall, os = (function()
  math.randomseed(tonumber(table.remove(ARGV)))
  local now, real, resp, handlers, checks = tonumber(table.remove(ARGV)), redis, 2, {}, {}
  local hasWholeScans = table.remove(ARGV) == 'whole'
  local isValkey = pcall(function() return server end)
  local call, refusal
  ${spread}
  local function run(a) return call(spread(a)) end
  local function failed(reply) return type(reply) == 'table' and reply.err end
  local function upper(word) return tostring(word):upper() end
  local function digits(number) return string.format('%.0f', number) end
  local function integer(word)
    word = type(word) == 'number' and string.format('%.17g', word) or tostring(word)
    return (word == '0' or word:find('^%-?[1-9]%d*$')) and tonumber(word)
  end
  local function position(a, word, i)
    while i <= #a and upper(a[i]) ~= word do i = i + 1 end
    return i
  end
  -- A script cannot catch a refusal.
  local function unlessRefused(...) if refusal then error(refusal, 0) end return ... end
  local function refuse(what) refusal = 'Lockstep does not support \`' .. what .. '\`' unlessRefused() end
  local function refuseIfListed(name) if (',${refusedNames},'):find(',' .. name .. ',', 1, true) then refuse(name) end end
  ${time}${streams}${order}${scans}${random}
  local function translating(realCall) return function(...)
    local a = {...}
    local name = upper(a[1])
    refuseIfListed(name)
    refuseIfListed(name .. ' ' .. upper(a[2]))
    local problem = checks[name] and checks[name](a)
    if problem then refuse(name .. problem) end
    real.setresp(resp)
    if not handlers[name] then return realCall(...) end
    for i = 1, select('#', ...) do if a[i] == nil then return realCall(...) end end
    call = realCall
    real.setresp(2)
    local reply = handlers[name](a)
    real.setresp(resp)
    if resp == 2 then return reply end
    for i = type(reply) == 'table' and #reply or 0, 1, -1 do reply[i] = reply[i] or nil end
    return reply or nil
  end end
  local shadow = setmetatable({call = translating(real.call), pcall = translating(real.pcall), spread = spread}, {__index = real})
  function shadow.setresp(version) real.setresp(version) resp = tonumber(version) end
  return shadow, isValkey and shadow or nil,
    function(...) return unlessRefused(pcall(...)) end,
    function(...) return unlessRefused(xpcall(...)) end,
    {clock = function() refuse('os.clock') end}
  end)();`
    .replace(/^ *--.*/gm, "")
    .replace(/\s+/g, " ");
